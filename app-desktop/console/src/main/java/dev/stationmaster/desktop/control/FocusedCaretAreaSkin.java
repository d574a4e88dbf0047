package dev.stationmaster.desktop.control;

import javafx.scene.control.TextArea;
import javafx.scene.control.skin.TextAreaSkin;

/// The skin of every text area; `console.css` names it. See [FocusedCaretFieldSkin].
public final class FocusedCaretAreaSkin extends TextAreaSkin {
    public FocusedCaretAreaSkin(TextArea control) {
        super(control);
    }

    @Override
    public void setCaretAnimating(boolean isRequested) {
        super.setCaretAnimating(
                isRequested && getSkinnable() != null && getSkinnable().isFocused());
    }
}
