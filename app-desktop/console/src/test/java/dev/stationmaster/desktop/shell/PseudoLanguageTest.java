package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.LongNames;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewDrills;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.system.ConsoleLog;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.File;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows every screen in `en-XA`, whose texts have accents and are 40 % longer. It needs a JVM of its own, because the
/// language is chosen once.
@LongRunOnly
@StartsProcesses
class PseudoLanguageTest {
    private static final String BUNDLE = "dev/stationmaster/desktop/i18n/texts";
    private static final String PROPER_NAMES =
            "Stationmaster Ctrl Shift Java curl WebSocket NATS MQTT AMQP gRPC Prometheus amq.default";
    /// Commands, payloads and the keywords of filters are not translated.
    private static final Set<String> CODE_STYLES = Set.of("mono", "word");

    private static final Pattern WORD = Pattern.compile("[\\p{L}]{4,}");
    private static final Pattern PLAIN_VOWEL = Pattern.compile("[aeiouAEIOU]");
    private static final Pattern SYNTAX = Pattern.compile("\\{\\d+,(choice|number(,\\w+)?)");

    @Test
    void allTextComesFromTheBundleAndNoneIsClippedInASmallWindowOrAtDoubleSize(@TempDir Path folder) throws Exception {
        Properties texts = new Properties();
        try (Reader english = new InputStreamReader(
                ClassLoader.getSystemResourceAsStream(BUNDLE + ".properties"), StandardCharsets.UTF_8)) {
            texts.load(english);
        }
        texts.replaceAll((_, text) -> translate((String) text));
        Path bundle = folder.resolve(BUNDLE + "_en_XA.properties");
        Files.createDirectories(bundle.getParent());
        try (Writer out = Files.newBufferedWriter(bundle)) {
            texts.store(out, "");
        }
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dglass.platform=Headless",
                        "-Dprism.order=sw",
                        "-Dstdout.encoding=UTF-8",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Duser.language=en",
                        "-Duser.country=XA",
                        "-cp",
                        folder + File.pathSeparator + System.getProperty("java.class.path"),
                        Tour.class.getName(),
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.inputReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining("\n")))
                    .isEmpty();
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /// Accents every vowel outside the pattern's syntax, and lengthens each word.
    private static String translate(String pattern) {
        return Pattern.compile(SYNTAX.pattern() + "|[A-Za-z]+").matcher(pattern).replaceAll(match -> {
            String word = match.group();
            return word.startsWith("{")
                    ? word
                    : PLAIN_VOWEL
                                    .matcher(word)
                                    .replaceAll(vowel ->
                                            String.valueOf("áéíóúÁÉÍÓÚ".charAt("aeiouAEIOU".indexOf(vowel.group()))))
                            + "í".repeat(Math.round(word.length() * 0.4f));
        });
    }

    /// Prints one line for each fault.
    static final class Tour {
        private static final Set<String> dataWords = ConcurrentHashMap.newKeySet();

        public static void main(String[] arguments) {
            try {
                faults(Path.of(arguments[0])).forEach(System.out::println);
                System.exit(0);
            } catch (Exception | AssertionError failure) {
                failure.printStackTrace(System.out);
                System.exit(1);
            }
        }

        private static Set<String> faults(Path folder) throws Exception {
            ConsoleLink preview = LongNames.of(new PreviewLink());
            learn(PROPER_NAMES + " " + folder.resolve("preferences") + " " + new PreviewCluster().defaultData()
                    + new PreviewCluster().check(null));
            learn(ConsoleLog.file().toString());
            Set<String> faults = new LinkedHashSet<>();
            OffscreenConsole console = new OffscreenConsole(recording(ConsoleLink.class, preview), folder);
            console.desk().session().setDataDirectory(PreviewDrills.dataDirectory(folder));
            learn(PreviewDrills.report(5).toString());
            ShellView shell = console.shell();
            for (int size : List.of(100, 200)) {
                console.act(() -> {
                    console.desk().theme().sizeProperty().set(size);
                    shell.resize(9.6 * size, 7.2 * size - 20);
                });
                for (Place place : TruncatedTextTest.places()) {
                    learn(place.address());
                    console.act(() -> console.desk().navigator().go(place));
                    Camera.onFx(() -> Stream.concat(TextAudit.faults(shell, shell).stream(), untranslated(shell))
                                    .toList())
                            .forEach(fault -> faults.add(place.getClass().getSimpleName() + ": " + fault));
                }
            }
            return faults;
        }

        private static Stream<String> untranslated(Node root) {
            return TextAudit.visibleNodes(root)
                    .filter(node -> node instanceof Labeled
                            && node.getStyleClass().stream().noneMatch(CODE_STYLES::contains))
                    .flatMap(node -> WORD.matcher(String.valueOf(((Labeled) node).getText()))
                            .results()
                            .map(MatchResult::group))
                    .filter(word -> word.matches("[A-Za-z]+") && !dataWords.contains(word))
                    .map(word -> "\"" + word + "\" is not from the bundle");
        }

        private static void learn(String data) {
            WORD.matcher(data).results().map(MatchResult::group).forEach(dataWords::add);
        }

        /// Learns the words of all responses, and of the payloads in them.
        private static <L> L recording(Class<L> type, Object link) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                        Object response;
                        try {
                            response = method.invoke(link, arguments);
                        } catch (InvocationTargetException thrown) {
                            throw thrown.getCause();
                        }
                        if (method.getReturnType().isInterface()
                                && method.getReturnType().getName().startsWith("dev.stationmaster.desktop")) {
                            return recording(method.getReturnType(), response);
                        }
                        learn(String.valueOf(response));
                        Pattern.compile("payload=((?:[A-Za-z0-9+/]{4})+)")
                                .matcher(String.valueOf(response))
                                .results()
                                .forEach(match -> learn(new String(
                                        Base64.getDecoder().decode(match.group(1)), StandardCharsets.UTF_8)));
                        return response;
                    }));
        }
    }
}
