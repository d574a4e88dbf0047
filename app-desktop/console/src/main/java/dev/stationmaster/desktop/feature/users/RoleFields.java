package dev.stationmaster.desktop.feature.users;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.gateway.contract.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// A role as it is typed.
final class RoleFields extends VBox {
    private final CheckBox everything = new CheckBox(t("users.everything.may"));
    private final GridPane grid = new GridPane(10, 8);
    private final TextField read;
    private final TextField denyRead;
    private final TextField write;
    private final TextField denyWrite;

    /// @param before empty for who may do everything
    RoleFields(Optional<Role> before) {
        super(10);
        Role role = before.orElse(Role.NOTHING);
        read = field("read", role.allowRead(), 0);
        denyRead = field("deny-read", role.denyRead(), 0);
        write = field("write", role.allowWrite(), 1);
        denyWrite = field("deny-write", role.denyWrite(), 1);
        everything.setId("role-everything");
        everything.setSelected(before.isEmpty());
        grid.disableProperty().bind(everything.selectedProperty());
        getChildren().addAll(everything, grid, Labels.paragraph(t("users.patterns"), "dialog-text"));
    }

    Node first() {
        return everything.isSelected() ? everything : read;
    }

    Optional<Role> role() {
        return everything.isSelected()
                ? Optional.empty()
                : Optional.of(new Role(patterns(read), patterns(write), patterns(denyRead), patterns(denyWrite)));
    }

    private TextField field(String name, List<String> patterns, int row) {
        TextField field = new TextField(String.join(", ", patterns));
        field.setId("role-" + name);
        field.setAccessibleText(t("users." + name));
        field.getStyleClass().add("mono");
        field.setPrefWidth(215);
        grid.addRow(row, new VBox(4, Labels.text(t("users." + name), "muted"), field));
        return field;
    }

    private static List<String> patterns(TextField field) {
        return Stream.of(field.getText().split("[,\\s]+"))
                .filter(pattern -> !pattern.isEmpty())
                .toList();
    }
}
