package dev.stationmaster.engine.config;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.StaticUser;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `~` stands for a line break.
class ConfigSyntaxTest {
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "GENERATED",
            "a,b;c}",
            "QUOTED",
            "\"two words\"",
            "ALIAS",
            "$QUOTED",
            "LOOP",
            "$LOOP",
            "BLANK",
            "",
            "LIMIT",
            "3KB",
            "TEAM",
            "[{user: eve, password: 007}]");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            server_name east                          | east
            SERVER_NAME = east;                       | east
            'server_name':'e\\ast' // comment         | e\\ast
            server_name: e#ast # comment              | e#ast
            server_name\u00a0=\u00a0east              | east
            jetstream { domain: a }}~server_name: a   | a
            server_name: 007                          | 007
            server_name: null                         | null
            {"server_name"~:~null~,"ping_max":4}      | ``
            server_name: "\\u00e4\\xc3\\xb6\\/\\""    | äö/"
            server_name: "$GENERATED"                 | $GENERATED
            server_name: $GENERATED                   | a,b;c}
            server_name: $ALIAS                       | two words
            GENERATED = file~server_name: $GENERATED  | file
            N a~jetstream {N b, domain $N}~server_name $N | a
            server_name: (~  x (y)~)~ping_max: 4      | ~  x (y)~
            jetstream~{~}~server_name: east           | east
            """)
    void readsStrings(String text, String name) throws IOException {
        BareConfig config = read(text.replace('~', '\n'));
        assertThat(config.serverName()).isEqualTo(name.replace('~', '\n'));
        assertThat(config.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3k, 3000", "3kb, 3072", "3Ki, 3072", "5M, 5000000", "\"5M\", 5242880", "1.5MB, 1572864", "$LIMIT, 3072"
    })
    void readsSizesAsNatsServerDoes(String size, int bytes) throws IOException {
        assertThat(read("max_payload: " + size).limits().payloadBytesMax()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"20, PT20S", "0.25, PT0.25S", "1e2, PT100S", "3m, PT3M", "750ms, PT0.75S", "\"1h 5m\", PT1H5M"})
    void readsDurations(String text, Duration duration) throws IOException {
        assertThat(read("write_deadline: " + text).limits().writeDeadline()).isEqualTo(duration);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ~jetstream {~ domain: a                    | 2 | has no closing '}'
            ~~server_name: "east~port: 1               | 3 | has no closing "
            port: 1~server_name: two words             | 2 | expected a comma or a new line
            server_name:~token:abc                     | 1 | 'server_name' has no value
            port: 1~]                                  | 2 | expected a key, but found ']'
            users: [~,]                                | 2 | expected a value
            ~store_dir: C:\\data                       | 2 | put the value in single quotes
            server_name: “east”                        | 1 | typographic quote
            a { X: 1 }~server_name: $X                 | 2 | variable $X is not defined
            token: $BLANK                              | 1 | environment variable BLANK is empty
            token: $LOOP                               | 1 | exceeds the limit of 32
            server_name: (~a)                          | 1 | no closing ')'
            ~include missing.conf                      | 2 | no such file
            include server.conf                        | 1 | 33 levels of nested brackets, includes
            # note~jetstream {~~ max_file: lots~}      | 4 | 'jetstream.max_file' must be a size
            """)
    void namesTheLineOfAnError(String text, int line, String message) {
        assertThatThrownBy(() -> read(text.replace('~', '\n')))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(folder.resolve("server.conf") + ", line " + line + ": ")
                .hasMessageContaining(message);
    }

    @Test
    void includesAreRelativeToTheIncludingFileAndDefineVariables() throws IOException {
        Files.createDirectory(folder.resolve("auth"));
        Files.writeString(folder.resolve("auth/roles.conf"), "\uFEFFREADER = {publish: {deny: \">\"}}\r\n", UTF_16LE);
        Files.writeString(
                folder.resolve("auth/users.conf"),
                "include 'roles.conf'\nusers = [{user: ann, password: pw, permissions: $READER}]");
        StaticUser ann = read("authorization {\n include ./auth/users.conf\n}")
                .access()
                .users()
                .getFirst();
        assertThat(ann.rights().publishDeny()).containsExactly(">");

        Files.writeString(folder.resolve("auth/users.conf"), "\n\nusrs = []");
        assertThatThrownBy(() -> read("authorization { include auth/users.conf }"))
                .hasMessageContaining("users.conf, line 3: 'authorization.usrs'");
    }

    @Test
    void anEnvironmentVariableMayHoldAList() throws IOException {
        assertThat(read("authorization { users: $TEAM }").access().users())
                .extracting(StaticUser::password)
                .containsExactly("007");
    }

    @Test
    void encodingAndLineEndsDoNotMatter() throws IOException {
        String text = "# Köln\nserver_name: köln\nauthorization {\n  token: größe\n}\ncolor: red\n";
        BareConfig expected = read(text);
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String variant :
                    List.of("\uFEFF" + text, text.replace("\n", "\r\n"), text.replace('\n', '\r'), text + "\n \n")) {
                assertThat(BareConfigFile.read(Files.writeString(folder.resolve("server.conf"), variant, charset)))
                        .isEqualTo(expected);
            }
        }
        Path legacy = Files.writeString(folder.resolve("server.conf"), text, Charset.forName("windows-1252"));
        assertThatThrownBy(() -> BareConfigFile.read(legacy)).hasMessageContainingAll("line 1", "save it as UTF-8");
    }

    @Test
    void aJsonFileThatIsNotJsonGetsAWarningWithTheLine() throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), "{\n\"port\": 1,\n\n// why\n\"ping_max\": 2}");
        assertThat(BareConfigFile.read(file).warnings())
                .singleElement()
                .asString()
                .contains("line 4: not valid JSON");
    }

    @Test
    void refusesInputPastItsLimits() throws IOException {
        Path huge = folder.resolve("huge.conf");
        try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(5_000_000);
        }
        assertThatThrownBy(() -> BareConfigFile.read(huge)).hasMessageContainingAll("5,000,000", "4,194,304");
        assertThatThrownBy(() -> read("include huge.conf")).hasMessageContainingAll("5,000,000", "4,194,304");
        Files.writeString(folder.resolve("part.conf"), "#".repeat(1_500_000));
        assertThatThrownBy(() -> read("include part.conf\n".repeat(3))).hasMessageContainingAll("line 3", "4,194,304");
        Files.writeString(folder.resolve("part.conf"), "");
        assertThatThrownBy(() -> read("include part.conf\n".repeat(1001)))
                .hasMessageContaining("1,001 included files, which exceeds the limit of 1,000");
        assertThatThrownBy(() -> read("a: " + "[".repeat(100_000))).hasMessageContaining("limit of 32");
        assertThatThrownBy(() -> read("a: x\n" + "a: [$a, $a]\n".repeat(60))).hasMessageContaining("limit of 250,000");
    }

    private BareConfig read(String text) throws IOException {
        return BareConfigFile.read(Files.writeString(folder.resolve("server.conf"), text), ENVIRONMENT);
    }
}
