package dev.stationmaster.engine.monitor;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// What the operating system says of this process. Thread-safe.
public final class ProcessFacts {
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    /// Since the last call or so; 100 is one core busy.
    public double cpuPercent() {
        double load = system.getProcessCpuLoad();
        return load < 0 ? 0 : Math.round(load * cores() * 1000) / 10.0;
    }

    public int cores() {
        return system.getAvailableProcessors();
    }
}
