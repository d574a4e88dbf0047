package dev.stationmaster.engine.config;

import dev.stationmaster.engine.auth.AccountLimits;

/// `jetstream` of an account: true, false, `enabled`, `disabled` or a map of limits.
record AccountJetStream(boolean enabled, AccountLimits limits) {

    static AccountJetStream read(Setting setting) {
        if (!setting.isMap()) {
            return new AccountJetStream(setting.isPresent() && JetStreamSection.isEnabled(setting), AccountLimits.NONE);
        }
        Section section = setting.strictSection();
        section.ignore("cluster_traffic");
        return new AccountJetStream(
                JetStreamSection.isEnabled(section.get("enabled", "enable")),
                new AccountLimits(
                        JetStreamSection.sizeLimit(section.get("max_mem", "max_memory", "mem", "memory")),
                        JetStreamSection.sizeLimit(section.get("max_file", "max_store", "max_disk", "store", "disk")),
                        countLimit(section.get("max_streams", "streams")),
                        countLimit(section.get("max_consumers", "consumers")),
                        countLimit(section.get("max_ack_pending")),
                        JetStreamSection.sizeLimit(section.get("mem_max_stream_bytes", "memory_max_stream_bytes")),
                        JetStreamSection.sizeLimit(section.get("disk_max_stream_bytes", "store_max_stream_bytes")),
                        section.get("max_bytes_required", "max_stream_bytes", "max_bytes")
                                .flag()));
    }

    private static int countLimit(Setting setting) {
        return setting.integer(-1, Integer.MAX_VALUE).orElse(-1);
    }
}
