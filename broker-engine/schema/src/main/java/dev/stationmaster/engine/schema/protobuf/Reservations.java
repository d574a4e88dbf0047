package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import dev.stationmaster.engine.schema.protobuf.FieldNumbers.Range;
import java.util.Comparator;
import java.util.List;

/// The `reserved` numbers and names of a message or enum.
///
/// @param ranges sorted by their start
record Reservations(List<Range> ranges, List<String> names) {
    Reservations {
        ranges = ranges.stream().sorted(Comparator.comparingInt(Range::first)).toList();
    }

    static Reservations of(Descriptor message) {
        DescriptorProto proto = message.toProto();
        return new Reservations(
                proto.getReservedRangeList().stream()
                        .map(range -> new Range(range.getStart(), range.getEnd() - 1))
                        .toList(),
                proto.getReservedNameList());
    }

    static Reservations of(EnumDescriptor type) {
        EnumDescriptorProto proto = type.toProto();
        return new Reservations(
                proto.getReservedRangeList().stream()
                        .map(range -> new Range(range.getStart(), range.getEnd()))
                        .toList(),
                proto.getReservedNameList());
    }

    boolean contains(int number) {
        return covers(new Range(number, number));
    }

    /// Whether every number of a range is reserved.
    boolean covers(Range wanted) {
        long next = wanted.first();
        for (Range range : ranges) {
            if (range.first() > next || next > wanted.last()) {
                break;
            }
            next = Math.max(next, range.last() + 1L);
        }
        return next > wanted.last();
    }
}
