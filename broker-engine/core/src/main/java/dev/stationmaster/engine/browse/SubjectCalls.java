package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Responds to [SubjectRequest]s at the leader of the stream's group. Confined to the group loop.
public record SubjectCalls(Partitions streams, Router router) {
    public void handle(Message request) {
        PartitionView stream = streams.named(request.subject().substring(SubjectRequest.SUBJECTS.length()));
        try {
            respond(
                    request,
                    stream == null
                            ? SubjectReply.without(BrowsePage.Result.UNKNOWN_STREAM)
                            : new SubjectRead(stream)
                                    .read(JsonMapper.shared().readValue(request.payload(), SubjectRequest.class)));
        } catch (JacksonException _) {
            respond(request, SubjectReply.without(BrowsePage.Result.INVALID));
        } catch (DamagedRecordException _) {
            respond(request, SubjectReply.without(BrowsePage.Result.FAILED));
        }
    }

    /// Encodes off the loop.
    private void respond(Message request, SubjectReply reply) {
        Thread.ofVirtual()
                .name("subjects")
                .start(() -> router.deliver(
                        request.reply(),
                        Message.of(request.reply(), JsonMapper.shared().writeValueAsBytes(reply))));
    }
}
