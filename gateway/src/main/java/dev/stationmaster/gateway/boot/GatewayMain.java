package dev.stationmaster.gateway.boot;

import dev.stationmaster.metadata.ProcessLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Entry of the gateway's process: `GatewayMain --config FILE`.
public final class GatewayMain {

    private GatewayMain() {}

    public static void main(String[] args) {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        // Only the ready line may stand on stdout, whatever a library prints.
        System.setOut(System.err);
        ProcessLog.tellMore();
        SmallHeap.keep();
        System.exit(GatewayProcess.run(args, System.getenv(), System.in, out));
    }
}
