package dev.stationmaster.desktop.boot;

import com.sun.glass.ui.Application;
import com.sun.glass.ui.Timer;
import com.sun.javafx.tk.Toolkit;
import java.lang.reflect.Field;

/// The clock of JavaFX's frames, which stands still while no frame is wanted.
///
/// JavaFX 26 asks its timer to pause, and that of GTK does not: waking 60 times a second costs a window in which
/// nothing happens most of a per cent of a core. This takes that timer's place. The toolkit calls [#resume] with each
/// wish for a frame, also from one frame of an animation to the next, and on any thread.
final class RestingPulse extends Timer {
    private static final String RESTLESS = "com.sun.glass.ui.gtk.GtkTimer";

    private final Runnable postPulse;
    private final Timer beat = Application.GetApplication().createTimer(this::onBeat);
    private final int periodMillis;
    /// Guarded by this: whether a frame was wanted since the last beat.
    private boolean isWanted;

    RestingPulse(Runnable postPulse, int periodMillis) {
        super(postPulse);
        this.postPulse = postPulse;
        this.periodMillis = periodMillis;
    }

    /// On the FX thread.
    ///
    /// @return false where the timer is not GTK's, and is left alone
    /// @throws ReflectiveOperationException where the toolkit is not that of JavaFX 26; nothing has changed then
    static boolean install() throws ReflectiveOperationException {
        Toolkit toolkit = Toolkit.getToolkit();
        RestingPulse resting = new RestingPulse(
                (Runnable) field(toolkit, "timerRunnable").get(toolkit),
                field(toolkit, "PULSE_INTERVAL").getInt(toolkit));
        Field timer = field(toolkit, "pulseTimer");
        Timer usual = (Timer) timer.get(toolkit);
        if (!usual.getClass().getName().equals(RESTLESS)) {
            return false;
        }
        resting.start();
        // The toolkit reads it under this lock.
        synchronized (toolkit) {
            timer.set(toolkit, resting);
        }
        usual.stop();
        resting.resume();
        return true;
    }

    boolean isBeating() {
        return beat.isRunning();
    }

    private static Field field(Toolkit toolkit, String name) throws NoSuchFieldException {
        Field field = toolkit.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /// On the FX thread, so never in the middle of a frame: each wish before it is met by a frame after it.
    private void onBeat() {
        synchronized (this) {
            if (!isWanted) {
                beat.stop();
                return;
            }
            isWanted = false;
        }
        postPulse.run();
    }

    @Override
    protected void _resume(long timer) {
        isWanted = true;
        if (!isBeating()) {
            beat.start(periodMillis);
        }
    }

    /// The toolkit asks for it only after a quarter of a second of beats for nothing.
    @Override
    protected void _pause(long timer) {}

    /// @return anything but 0, which is a failure
    @Override
    protected long _start(Runnable runnable) {
        return 1;
    }

    @Override
    protected long _start(Runnable runnable, int period) {
        return 1;
    }

    @Override
    protected void _stop(long timer) {
        beat.stop();
    }
}
