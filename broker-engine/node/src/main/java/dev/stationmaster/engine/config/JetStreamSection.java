package dev.stationmaster.engine.config;

import dev.stationmaster.engine.NodeConfig.Sync;
import dev.stationmaster.engine.config.BareConfig.JetStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// `jetstream: {store_dir, domain, max_mem, max_file}`, or true or false; and `store_dir` and `sync` at the top level.
///
/// @param isDefault whether the file does not mention `jetstream`
record JetStreamSection(JetStream jetstream, boolean isDefault, Optional<Path> store, Sync sync) {
    private static final Pattern DOMAIN = Pattern.compile("[^.*>\\s]*");
    private static final long UNLIMITED = -1;

    static JetStreamSection read(Section root) {
        Setting setting = root.get("jetstream");
        Optional<Path> store = root.get("store_dir", "storedir").path();
        Sync sync = sync(root.getUnlessVariable("sync"));
        if (!setting.isMap()) {
            return new JetStreamSection(
                    new JetStream(isEnabled(setting), "", UNLIMITED, UNLIMITED), !setting.isPresent(), store, sync);
        }
        Section section = setting.section();
        section.reject(
                "key",
                "ek",
                "encryption_key",
                "prev_key",
                "prev_ek",
                "prev_encryption_key",
                "cipher",
                "tpm",
                "limits",
                "unique_tag");
        section.ignore(
                "strict",
                "extension_hint",
                "max_outstanding_catchup",
                "max_buffered_size",
                "max_buffered_msgs",
                "request_queue_limit",
                "info_queue_limit",
                "meta_compact",
                "meta_compact_size",
                "meta_compact_sync",
                "max_concurrent_io");
        Setting syncInterval = section.get("sync_interval", "sync");
        if (syncInterval.is("always")) {
            sync = Sync.ALWAYS;
        } else if (syncInterval.isPresent()) {
            syncInterval.warn(
                    "is ignored unless it is \"always\"; to fsync once a second, set 'sync: interval' at the top level");
        }
        Setting domain = section.get("domain");
        if (!DOMAIN.matcher(domain.text()).matches()) {
            domain.mustBe("a name without '.', '*', '>' or spaces");
        }
        return new JetStreamSection(
                new JetStream(
                        isEnabled(section.get("enabled", "enable")),
                        domain.text(),
                        sizeLimit(section.get("max_mem", "max_memory_store", "max_mem_store")),
                        sizeLimit(section.get("max_file", "max_file_store"))),
                false,
                section.get("store_dir", "storedir", "store").path().or(() -> store),
                sync);
    }

    JetStreamSection disabled() {
        return new JetStreamSection(new JetStream(false, "", UNLIMITED, UNLIMITED), isDefault, store, sync);
    }

    /// True if the setting is absent.
    static boolean isEnabled(Setting setting) {
        return !setting.isPresent()
                || setting.is("enabled", "enable")
                || (!setting.is("disabled", "disable") && setting.flag());
    }

    /// Bytes; -1 for no limit.
    static long sizeLimit(Setting setting) {
        return setting.size(UNLIMITED, Long.MAX_VALUE).orElse(UNLIMITED);
    }

    private static Sync sync(Setting setting) {
        if (setting.isPresent() && !setting.is("always", "interval")) {
            setting.mustBe("\"always\" or \"interval\"");
        }
        return setting.is("interval") ? Sync.INTERVAL : Sync.ALWAYS;
    }
}
