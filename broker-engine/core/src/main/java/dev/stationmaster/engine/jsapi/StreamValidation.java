package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.contract.StreamValidationRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.stream.StreamConfig;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Serves [StreamValidationRequest] to the gateway. Thread-safe; nothing blocks.
public final class StreamValidation {
    private StreamValidation() {}

    /// Called once, before clients connect.
    public static void serve(Router router) {
        Answers answers = new Answers(router);
        router.serve(
                StreamValidationRequest.SUBJECT,
                (request, from) -> answers.send(
                        request.reply(),
                        from.internal()
                                ? validate(request)
                                : error("only the gateway may send requests to " + request.subject())));
    }

    private static ObjectNode validate(Message request) {
        try {
            RequestBody body = RequestBody.parse(request.payload());
            RequestBody wanted = body.object("config");
            if (wanted == null) {
                return error("the request has no stream configuration");
            }
            RequestShape.STREAM.check(wanted);
            StreamConfig config = StreamConfigJson.read(wanted);
            StreamRules.refuseReserved(config.name());
            StreamRules.check(config);
            RequestBody current = body.object("current");
            if (current != null) {
                StreamRules.checkUpdate(StreamConfigJson.read(current), config);
            }
            return JsonNodeFactory.instance.objectNode().set("config", StreamConfigJson.write(config));
        } catch (ApiRefusal refusal) {
            return error(refusal.error().description());
        }
    }

    private static ObjectNode error(String text) {
        return JsonNodeFactory.instance.objectNode().put("error", text);
    }
}
