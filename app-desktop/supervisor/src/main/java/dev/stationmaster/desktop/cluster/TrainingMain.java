package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.ParentWatch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// The process that runs [Training]: for `./stationmaster --train`, the build of a package, and [BackgroundTraining].
public final class TrainingMain {
    /// With this option it ends when its standard input does.
    static final String BACKGROUND = "--background";

    private TrainingMain() {}

    public static void main(String[] arguments) {
        System.setProperty(JavaCommand.TRAINING_PROPERTY, "true");
        Thread main = Thread.currentThread();
        AtomicBoolean isCanceled = new AtomicBoolean();
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        Runnable cancel = () -> {
            if (!exitCode.isDone() && !isCanceled.getAndSet(true)) {
                main.interrupt();
            }
            exitCode.join();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(cancel, "stop"));
        boolean isBackground = List.of(arguments).contains(BACKGROUND);
        if (isBackground) {
            ParentWatch.start(System.in, cancel);
        }
        try {
            train(new TrainingDirectory(Installation.ofThisProcess().classPath()), isBackground);
            exitCode.complete(0);
        } catch (IOException | InterruptedException | RuntimeException failure) {
            System.err.println(isCanceled.get() ? "Training was canceled" : "Training failed: " + failure);
        } finally {
            exitCode.complete(1);
        }
        System.exit(exitCode.join());
    }

    private static void train(TrainingDirectory directory, boolean isBackground)
            throws IOException, InterruptedException {
        Files.createDirectories(directory.root());
        try (FileChannel lock = FileChannel.open(
                directory.root().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                System.err.println("Waiting for another training run of this build");
                lock.lock();
            }
            if (!isBackground
                    && StartupCache.CONSOLE.find(directory.classPath()).isEmpty()) {
                // The user may since have installed what the console lacked.
                Files.deleteIfExists(StartupCache.CONSOLE.file(directory.classPath()));
            }
            if (!directory.missing().isEmpty()) {
                Files.write(directory.log(), new byte[0]);
                System.err.println("Creating the startup caches; this takes a minute or two");
                new Training(directory).run();
            }
        }
    }
}
