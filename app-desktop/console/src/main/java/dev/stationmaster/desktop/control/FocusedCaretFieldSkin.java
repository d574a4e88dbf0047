package dev.stationmaster.desktop.control;

import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextFieldSkin;

/// The skin of every text field; `console.css` names it.
///
/// The default skin starts the caret's animation whenever it places the caret, also in a field that is hidden or has no
/// focus. A running animation makes JavaFX process 60 pulses a second.
public final class FocusedCaretFieldSkin extends TextFieldSkin {
    private boolean isCaretAnimating;

    public FocusedCaretFieldSkin(TextField control) {
        super(control);
    }

    @Override
    public void setCaretAnimating(boolean isRequested) {
        isCaretAnimating =
                isRequested && getSkinnable() != null && getSkinnable().isFocused();
        super.setCaretAnimating(isCaretAnimating);
    }

    public boolean isCaretAnimating() {
        return isCaretAnimating;
    }
}
