package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.consumer.PriorityGroups;
import dev.stationmaster.engine.error.JetStreamErrors;
import java.util.regex.Pattern;

/// Validates priority groups, with JetStream's errors. Throws [ApiRefusal].
public final class PriorityRules {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9/_=-]{1,16}");
    private static final int GROUPS_MAX = 1000;

    private PriorityRules() {}

    static void check(PriorityGroups groups, boolean push) {
        int count = groups.names().size();
        if (!groups.isEnabled()) {
            FlowRules.refuseIf(count > 0, JetStreamErrors.PRIORITY_GROUPS_WITHOUT_POLICY);
            FlowRules.refuseIf(groups.timeoutNanos() > 0, JetStreamErrors.PRIORITY_TIMEOUT_WITHOUT_POLICY);
            return;
        }
        FlowRules.refuseIf(push, JetStreamErrors.PRIORITY_GROUPS_WITH_PUSH_CONSUMER);
        FlowRules.refuseIf(count == 0, JetStreamErrors.PRIORITY_POLICY_WITHOUT_GROUP);
        FlowRules.refuseIf(
                count > GROUPS_MAX,
                JetStreamErrors.BAD_REQUEST.about(
                        "priority_groups has " + count + " entries; the maximum is " + GROUPS_MAX));
        for (String name : groups.names()) {
            FlowRules.refuseIf(name.isEmpty(), JetStreamErrors.PRIORITY_GROUP_NAME_EMPTY);
            checkName(name);
        }
    }

    /// Returns the group that a `CONSUMER.UNPIN` request names.
    public static String groupToUnpin(byte[] request, PriorityGroups groups) {
        String name = RequestBody.parse(request).string("group");
        FlowRules.refuseIf(name.isEmpty(), JetStreamErrors.INVALID_JSON.about("consumer group not specified"));
        checkName(name);
        FlowRules.refuseIf(!groups.names().contains(name), JetStreamErrors.PRIORITY_GROUP_NOT_FOUND);
        return name;
    }

    private static void checkName(String name) {
        FlowRules.refuseIf(!NAME.matcher(name).matches(), JetStreamErrors.PRIORITY_GROUP_NAME_INVALID);
    }
}
