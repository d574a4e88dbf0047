package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.image.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// The meta group's state in a checkpoint.
///
/// ```
/// version 1   version:u8 |                                                index:i64 | length:u32 | JSON
/// version 2   version:u8 | level:u32 | usersRevision:i64 | partial commands | index:i64 | length:u32 | JSON
/// version 3   as version 2; the JSON also has the fields of feature level 3
/// version 4   as version 3; stream configurations may have features; also for feature levels 5 and 6
/// ```
/// The version follows the feature level. An earlier release can therefore be started until the level rises; from then
/// on its check of version and level keeps it away from all data of the node.
final class MetaImage {
    private static final int BASE_VERSION = 1;
    private static final int VERSION = 4;

    private MetaImage() {}

    /// @param index of the last applied command
    static void write(DataOutput out, MetaState state, long index) throws IOException {
        if (state.featureLevel() == FeatureLevel.BASE) {
            out.writeByte(BASE_VERSION);
        } else {
            out.writeByte(Math.min(state.featureLevel(), VERSION));
            out.writeInt(state.featureLevel());
            out.writeLong(state.users().revision());
            state.parts().write(out);
        }
        byte[] json = MetaCodec.JSON.writeValueAsBytes(state.image());
        out.writeLong(index);
        out.writeInt(json.length);
        out.write(json);
    }

    /// Restores a new state.
    ///
    /// @return the index of the last applied command
    static long read(DataInput in, MetaState state) throws IOException {
        long usersRevision = 0;
        if (Fields.readVersion(in, VERSION, "the meta group's checkpoint") > BASE_VERSION) {
            state.raiseFeatureLevel(in.readInt());
            usersRevision = in.readLong();
            state.parts().read(in);
        }
        long index = in.readLong();
        byte[] json = new byte[in.readInt()];
        in.readFully(json);
        state.restore(
                MetaCodec.JSON.readValue(new String(json, StandardCharsets.UTF_8), MetaState.Image.class),
                usersRevision);
        return index;
    }
}
