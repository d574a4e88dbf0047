package dev.stationmaster.desktop.feature.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewBuckets;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Operates the screens with key events alone.
@IntegrationTest
class BucketScreensTest {
    private final PreviewLink link = new PreviewLink();
    private final PreviewBuckets buckets = link.buckets;
    private OffscreenConsole console;
    private Keyboard keyboard;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws Exception {
        console = new OffscreenConsole(link, directory);
        keyboard = new Keyboard(console);
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void aBucketIsCreatedAndDeleted() throws Exception {
        go(new Place.Buckets());
        keyboard.shortcut(KeyCode.N);
        keyboard.type("prices");
        keyboard.tabTo("bucket-history");
        keyboard.type("5");
        keyboard.press(KeyCode.ENTER);
        assertThat(link.calls).contains("create KV_prices 5");
        assertThat(console.desk().navigator().place()).isEqualTo(new Place.KeyValue("prices"));

        go(new Place.Buckets());
        selectFirstRow("buckets-table");
        keyboard.press(KeyCode.DELETE);
        keyboard.type(PreviewBuckets.BUCKET);
        keyboard.activate("dialog-act");
        assertThat(link.calls).contains("remove KV_" + PreviewBuckets.BUCKET);
    }

    @Test
    void aKeyIsCreatedEditedAfterAConflictDeletedAndPurged() throws Exception {
        go(new Place.KeyValue("b"));
        keyboard.shortcut(KeyCode.N);
        keyboard.type("a");
        keyboard.tabTo("kv-value");
        keyboard.type("one");
        keyboard.activate("dialog-act");
        assertThat(value("a")).asString(UTF_8).isEqualTo("one");

        selectFirstRow("kv-keys");
        keyboard.press(KeyCode.ENTER);
        keyboard.type("mine");
        buckets.set("a", "theirs".getBytes(UTF_8));
        keyboard.shortcut(KeyCode.ENTER);
        assertThat(console.<Label>find("#bucket-problem").getText())
                .startsWith("Not saved")
                .endsWith("theirs");
        assertThat(value("a")).asString(UTF_8).isEqualTo("theirs");
        keyboard.activate("kv-overwrite");
        assertThat(value("a")).asString(UTF_8).isEqualTo("mine");

        keyboard.press(KeyCode.DELETE);
        keyboard.activate("dialog-act");
        assertThat(operations("a")).containsExactly("delete", "put", "put", "put");

        keyboard.activate("kv-tab-watch");
        selectFirstRow("kv-changes");
        keyboard.activate("act-key-purge");
        keyboard.activate("dialog-act");
        assertThat(operations("a")).containsExactly("purge");
    }

    @Test
    void aBinaryValueIsEditedAsHexadecimalAndAMaskedOneIsNotShown() throws Exception {
        console.act(() -> console.desk().session().setMask(new FieldMask(List.of("card"))));
        go(new Place.KeyValue("b"));
        selectFirstRow("kv-keys");
        assertThat(String.join("\n", console.<PayloadView>find("#kv-payload").shown()))
                .contains(FieldMask.MARK)
                .doesNotContain("4111");
        assertThat(Camera.onFx(() -> TextAudit.visibleNodes(console.shell())
                        .filter(Labeled.class::isInstance)
                        .map(node -> ((Labeled) node).getText())
                        .collect(Collectors.joining())))
                .contains(FieldMask.MARK)
                .doesNotContain("4111");
        keyboard.press(KeyCode.ENTER);
        assertThat(console.<TextArea>find("#kv-value").getText()).isEmpty();
        keyboard.shortcut(KeyCode.ENTER);
        assertThat(console.<Label>find("#bucket-problem").getText()).startsWith("Enter the new value");
        keyboard.press(KeyCode.ESCAPE);

        keyboard.press(KeyCode.END);
        keyboard.press(KeyCode.ENTER);
        assertThat(console.<TextArea>find("#kv-value").getText()).isEqualTo("00 ff 0d 0a");
        keyboard.shortcut(KeyCode.ENTER);
        assertThat(operations("signature")).hasSize(2);
        assertThat(value("signature")).containsExactly(0, -1, 13, 10);
    }

    @Test
    void anObjectIsReplacedAfterAConfirmationDownloadedAndDeleted() throws Exception {
        buckets.store("../up", new byte[1]);
        Path file = Files.writeString(directory.resolve("file"), "content");
        Path downloads = Files.createDirectory(directory.resolve("downloads"));
        console.desk().preferences().put("objects.directory", downloads.toString());
        go(new Place.ObjectStore("s"));
        keyboard.shortcut(KeyCode.N);
        keyboard.type(file.toString());
        keyboard.tabTo("object-name");
        keyboard.type("../up");
        keyboard.press(KeyCode.ENTER);
        assertThat(buckets.object("s", "../up").size()).isEqualTo(1);
        keyboard.activate("dialog-act");

        selectFirstRow("objects-table");
        keyboard.press(KeyCode.ENTER);
        keyboard.press(KeyCode.ENTER);
        assertThat(downloads.resolve("up")).hasContent("content");

        keyboard.press(KeyCode.DELETE);
        keyboard.activate("dialog-act");
        assertThat(buckets.objects("s", "up", "").objects()).isEmpty();
    }

    @Test
    void writePermissionAppliesToTheStreamOfTheBucket() {
        Rights rights = new Rights(
                "ben", UserKind.MANAGEMENT, new Role(List.of("*"), List.of("kv_a", "b"), List.of(), List.of()));
        assertThat(Action.KEY_EDIT.isOpenTo(rights, List.of("a", "key"))).isTrue();
        assertThat(Action.KEY_EDIT.isOpenTo(rights, List.of("b", "key"))).isFalse();
        assertThat(Action.OBJECT_DELETE.isOpenTo(rights, List.of("a", "object")))
                .isFalse();
    }

    private byte[] value(String key) {
        return buckets.value("b", key, 0).decodeValue();
    }

    private List<String> operations(String key) {
        return buckets.history("b", key).revisions().stream()
                .map(KeyRevision::operation)
                .toList();
    }

    private void go(Place place) throws Exception {
        console.act(() -> {
            console.desk().navigator().go(place);
            console.shell().lookup("#nav-stations").requestFocus();
        });
    }

    private void selectFirstRow(String table) throws Exception {
        keyboard.tabTo(table);
        keyboard.press(KeyCode.HOME);
    }
}
