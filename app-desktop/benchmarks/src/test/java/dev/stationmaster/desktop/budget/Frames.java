package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.shots.Camera;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.shape.Rectangle;

/// The time from one frame to the next, all of which the FX thread is busy when it is long.
final class Frames extends AnimationTimer {
    private static final int DRAWN_SECONDS_MAX = 60;
    private static final double NANOS = 1e6;

    private final Runnable each;
    private final List<Double> millis = new ArrayList<>();
    private long last;
    private long lastCpu;
    private long longestCpu;

    private Frames(Runnable each) {
        this.each = each;
    }

    /// @param each run before each frame
    static Frames begin(Runnable each) throws Exception {
        return Camera.onFx(() -> {
            Frames frames = new Frames(each);
            frames.start();
            return frames;
        });
    }

    /// @return the milliseconds of each frame
    static double[] during(Duration time, Runnable each) throws Exception {
        Frames frames = begin(each);
        TimeUnit.MILLISECONDS.sleep(time.toMillis());
        return frames.end();
    }

    double[] end() throws Exception {
        return Camera.onFx(() -> {
            stop();
            return millis.stream().mapToDouble(Double::doubleValue).toArray();
        });
    }

    /// The most CPU time that the FX thread took between two frames; known after [#end].
    double longestCpuMillis() {
        return longestCpu / NANOS;
    }

    @Override
    public void handle(long now) {
        // The time that is passed is when the frame was due.
        long at = System.nanoTime();
        long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        if (last != 0) {
            longestCpu = Math.max(longestCpu, cpu - lastCpu);
            millis.add((at - last) / NANOS);
        }
        last = at;
        lastCpu = cpu;
        each.run();
    }

    /// Does something on the FX thread, as a click or a key would.
    ///
    /// @return milliseconds until a frame is drawn in which its outcome `isSeen`
    static double untilSeen(Scene scene, Runnable action, BooleanSupplier isSeen) throws Exception {
        CompletableFuture<Long> drawn = new CompletableFuture<>();
        long begun = System.nanoTime();
        Camera.onFx(() -> {
            action.run();
            onceDrawn(scene, isSeen, () -> drawn.complete(System.nanoTime()));
            return true;
        });
        return (drawn.get(DRAWN_SECONDS_MAX, TimeUnit.SECONDS) - begun) / NANOS;
    }

    /// Tells on the FX thread that a frame is drawn in which something `isSeen`.
    static void onceDrawn(Scene scene, BooleanSupplier isSeen, Runnable told) {
        scene.addPostLayoutPulseListener(new Runnable() {
            @Override
            public void run() {
                if (isSeen.getAsBoolean()) {
                    scene.removePostLayoutPulseListener(this);
                    Platform.runLater(() -> {
                        // Another thread paints frames and pictures in their order: this one is there after the frame.
                        new Rectangle(1, 1).snapshot(null, null);
                        told.run();
                    });
                }
            }
        });
        Platform.requestNextPulse();
    }
}
