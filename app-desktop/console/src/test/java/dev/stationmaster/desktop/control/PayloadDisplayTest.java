package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.message.FieldReader;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.text.Text;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

/// Whatever a message holds, its value is shown or an error with its place, its
/// bytes can always be seen, and only what is visible is laid out.
@IntegrationTest
class PayloadDisplayTest {
    /// Far more than the window shows, and far less than the large payloads have.
    private static final int LAID_OUT_CHARACTERS_MAX = 100_000;

    private static final String PROTO =
            "syntax = \"proto3\"; message P { int32 id = 1; string name = 2; repeated P more = 3; }";
    private static final String AVRO = """
            {"type": "record", "name": "P", "fields": [{"name": "id", "type": "int"}, {"name": "name", "type": "string"}]}
            """;

    private final FxTaskRunner runner = new FxTaskRunner();
    private PayloadView view;
    private Camera camera;
    /// Confined to the FX thread.
    private int pulses;

    @BeforeEach
    void open() throws Exception {
        FxToolkit.registerPrimaryStage();
        camera = Camera.onFx(() -> {
            view = new PayloadView(runner);
            Camera made = new Camera(view, new Theme(Tone.DARK), 480, 700);
            made.scene().addPostLayoutPulseListener(() -> pulses++);
            return made;
        });
    }

    @AfterEach
    void close() throws Exception {
        camera.close();
        runner.close();
    }

    @Test
    void anyPayloadIsAValueOrAnErrorWithItsPlaceAndHoldsUpNothing() throws Exception {
        byte[] packed = ReadingTest.gzip(json(2 << 20));
        Map<String, byte[]> payloads = new LinkedHashMap<>();
        payloads.put("broken UTF-8", new byte[] {'a', (byte) 0xc3, '(', 'b'});
        payloads.put("10 MB of JSON", json(10 << 20));
        payloads.put("nothing", new byte[0]);
        payloads.put("1 MB of zeros", new byte[1 << 20]);
        payloads.put("cut gzip", Arrays.copyOf(packed, packed.length / 2));
        payloads.put("broken JSON", "{\"a\":[1,2}".getBytes(StandardCharsets.UTF_8));
        payloads.put("2 MB of broken JSON", Arrays.copyOf(json(2 << 20), 2 << 20));
        Map<String, String> faults = Map.of(
                "cut gzip", "near byte",
                "broken JSON", "line 1, column 10",
                "2 MB of broken JSON", "line 1, column");
        for (Map.Entry<String, byte[]> payload : payloads.entrySet()) {
            String name = payload.getKey();
            show(payload.getValue(), null, null);
            assertThat(laidOutCharacters()).as(name).isLessThan(LAID_OUT_CHARACTERS_MAX);
            assertThat(label("payload-problem")).as(name).contains(faults.getOrDefault(name, ""));
            assertThat(Camera.onFx(view::shown)).as(name).isNotEmpty();
            assertThat(raw()).as(name).isEqualTo(new HexRows(payload.getValue()).row(0));
        }
    }

    @Test
    void protobufAndAvroAreFieldsOrAnErrorWithItsPlaceAndHoldUpNothing() throws Exception {
        record Sample(String kind, String schema, String good, String broken) {}
        for (Sample sample : List.of(
                new Sample("protobuf", PROTO, "08071203416461", "0807120341"),
                new Sample("avro", AVRO, "0e06416461", "80010641"))) {
            byte[] good = HexFormat.of().parseHex(sample.good);
            show(good, fields(sample.kind, sample.schema, good), null);
            assertThat(label("payload-about")).isEqualTo("Decoded with person v1");
            assertThat(Camera.onFx(view::shown)).containsExactly("{", "  \"id\": 7,", "  \"name\": \"Ada\"", "}");
            assertThat(raw()).isEqualTo(new HexRows(good).row(0));

            byte[] broken = HexFormat.of().parseHex(sample.broken);
            show(broken, fields(sample.kind, sample.schema, broken), null);
            assertThat(label("payload-problem"))
                    .startsWith("Does not match the schema at byte " + (broken.length - 2))
                    .contains("name is truncated");
            assertThat(Camera.onFx(view::shown)).containsExactly(new HexRows(broken).row(0));
        }
        byte[] many = HexFormat.of().parseHex("1a020807".repeat(1 << 17));
        show(many, fields("protobuf", PROTO, many), null);
        assertThat(laidOutCharacters()).isBetween(100, LAID_OUT_CHARACTERS_MAX);
    }

    @Test
    void anotherVersionOrADroppedFileReadsThisMessageAndTheNext(@TempDir Path folder) throws Exception {
        PayloadSchemas schemas = new PayloadSchemas() {
            @Override
            public List<SchemasView.Row> all() {
                return List.of(new SchemasView.Row("person", "protobuf", 1, 2, List.of(), "ana", 0));
            }

            @Override
            public PayloadFields read(PayloadFields.Request request) {
                String text = request.text() == null ? PROTO.replace("id", "id" + request.version()) : request.text();
                return fields(
                        request.kind() == null ? "protobuf" : request.kind(),
                        text,
                        Base64.getDecoder().decode(request.payload()));
            }
        };
        byte[] payload = {8, 7};
        show(payload, fields("protobuf", PROTO, payload), schemas);
        choose(menu -> ((Menu) menu.getItems().get(1)).getItems().getFirst());
        assertThat(label("payload-about")).isEqualTo("Decoded with person v2");
        assertThat(Camera.onFx(view::shown)).contains("  \"id2\": 7,");
        choose(menu -> menu.getItems().getFirst());
        assertThat(Camera.onFx(view::shown)).contains("  \"id\": 7,");

        Path file = Files.writeString(folder.resolve("person.avsc"), AVRO);
        assertThat(Camera.onFx(() -> view.drop(List.of(folder.resolve("a.png").toFile()))))
                .isFalse();
        assertThat(Camera.onFx(() -> view.drop(List.of(file.toFile())))).isTrue();
        show(new byte[] {8, 0}, null, schemas);
        assertThat(label("payload-about")).isEqualTo("Decoded with person.avsc");
        assertThat(Camera.onFx(view::shown)).contains("  \"id\": 4,");
    }

    private void choose(Function<SchemaMenu, MenuItem> item) throws Exception {
        // Heard of as it opens: a menu closes by itself when its window loses the focus.
        CompletableFuture<SchemaMenu> opened = new CompletableFuture<>();
        Subscription windows = Camera.onFx(() -> {
            Subscription made = Window.getWindows()
                    .subscribe(() -> Window.getWindows().stream()
                            .filter(SchemaMenu.class::isInstance)
                            .forEach(menu -> opened.complete((SchemaMenu) menu)));
            ((Button) view.lookup("#payload-schema")).fire();
            return made;
        });
        SchemaMenu menu = opened.get(2, TimeUnit.MINUTES);
        Camera.onFx(() -> {
            windows.unsubscribe();
            item.apply(menu).fire();
            menu.hide();
            return 0;
        });
        settled();
    }

    private void show(byte[] payload, @Nullable PayloadFields fields, @Nullable PayloadSchemas schemas)
            throws Exception {
        Camera.onFx(() -> {
            view.show(payload, false, fields, schemas);
            return 0;
        });
        settled();
    }

    /// As the gateway reads it.
    private static PayloadFields fields(String kind, String schema, byte[] payload) {
        try {
            return FieldReader.read(
                    Schemas.read(SchemaText.of(SchemaKind.of(kind).orElseThrow(), schema)), "person", 1, payload);
        } catch (SchemaFault fault) {
            throw new AssertionError(fault);
        }
    }

    private int laidOutCharacters() throws Exception {
        return Camera.onFx(() -> characters(view));
    }

    private static int characters(Node node) {
        return switch (node) {
            case Text text -> text.getText().length();
            case Parent parent ->
                parent.getChildrenUnmodifiable().stream()
                        .mapToInt(PayloadDisplayTest::characters)
                        .sum();
            default -> 0;
        };
    }

    /// Until all is read, and then laid out by two beats of the window.
    private void settled() throws Exception {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> !label("payload-note").equals("loading…"));
        for (int beat = 0; beat < 2; beat++) {
            int before = Camera.onFx(() -> pulses);
            Camera.onFx(() -> {
                Platform.requestNextPulse();
                return 0;
            });
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> Camera.onFx(() -> pulses) != before);
        }
    }

    private String raw() throws Exception {
        Camera.onFx(() -> {
            @SuppressWarnings("unchecked")
            ComboBox<Payload.Form> form = (ComboBox<Payload.Form>) view.lookup("#payload-form");
            form.setValue(form.getItems().getLast());
            return 0;
        });
        settled();
        return Camera.onFx(() -> view.shown().getFirst());
    }

    private String label(String id) throws Exception {
        return Camera.onFx(() -> ((Label) view.lookup("#" + id)).getText());
    }

    private static byte[] json(int size) {
        StringBuilder text = new StringBuilder("[");
        while (text.length() < size) {
            text.append("{\"id\":")
                    .append(text.length())
                    .append(
                            ",\"customer\":{\"name\":\"Ada\",\"city\":\"Paris\"},\"items\":[{\"sku\":\"TK-204\",\"qty\":2,")
                    .append("\"price\":119.50},{\"sku\":\"TK-9\",\"qty\":1}],\"note\":null},");
        }
        return text.append("0]").toString().getBytes(StandardCharsets.UTF_8);
    }
}
