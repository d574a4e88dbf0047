package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.boot.ConsoleMain;
import javafx.collections.ListChangeListener;
import javafx.stage.Stage;
import javafx.stage.Window;

/// The console as the program opens it; says `drawn` once its first frame is. With `-Dminimised=true` it is minimised
/// then.
public final class FirstFrame {
    private FirstFrame() {}

    /// @param words those of the console
    public static void main(String[] words) {
        Window.getWindows().addListener((ListChangeListener<Window>) change -> {
            while (change.next()) {
                change.getAddedSubList().stream()
                        .filter(Stage.class::isInstance)
                        .map(Stage.class::cast)
                        .forEach(FirstFrame::tell);
            }
        });
        ConsoleMain.main(words);
    }

    private static void tell(Stage stage) {
        Frames.onceDrawn(stage.getScene(), () -> true, () -> {
            System.out.println("drawn");
            stage.setIconified(Boolean.getBoolean("minimised"));
        });
    }
}
