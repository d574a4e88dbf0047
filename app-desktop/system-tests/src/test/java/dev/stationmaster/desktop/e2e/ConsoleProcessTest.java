package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.ScreenGallery;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Consoles and commands as processes of their own, on a machine without a display.
@LongRunOnly
@NeedsPosix
@StartsProcesses
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleProcessTest {
    private static Path data;

    @BeforeAll
    static void start() {
        data = Product.newData("console");
        withoutDisplay("up", "--detach", "--ports", "auto");
    }

    @AfterAll
    static void stop() {
        Cli.run("down", "--data", data.toString());
        Product.delete(data);
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "-u", "DISPLAY", "-u", "WAYLAND_DISPLAY"));
        command.addAll(Product.command(arguments));
        command.addAll(List.of("--data", data.toString()));
        return command;
    }

    private static void withoutDisplay(String... arguments) {
        Product.Result result = Product.run(Duration.ofMinutes(5), command(arguments));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
    }

    @Test
    @Order(0)
    void theGalleryHasTenScreensLightAndDarkNormalAndEmpty() throws Exception {
        Path gallery = Product.root().resolve("app-desktop/system-tests/target/gallery");
        if (Files.exists(gallery)) {
            Product.deleteTree(gallery);
        }
        try (HttpConsoleLink link = new HttpConsoleLink(
                new SupervisedCluster(data).running(data).orElseThrow().credentials())) {
            ScreenGallery.take(link, gallery, true);
        }
        ScreenGallery.take(new PreviewLink(), gallery, false);
        Set<String> contents = new HashSet<>();
        for (String screen : List.of(
                "cluster",
                "stations",
                "station",
                "messages",
                "ordering",
                "groups",
                "dead-letters",
                "schemas",
                "activity",
                "users")) {
            for (String variant : List.of("light", "dark", "light-empty", "dark-empty")) {
                Path file = gallery.resolve(screen + "-" + variant + ".png");
                int blue = ImageIO.read(file.toFile()).getRGB(20, 700) & 0xff;
                assertThat(blue > 128).as(file.toString()).isEqualTo(variant.startsWith("light"));
                contents.add(Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        assertThat(contents).hasSize(40);
    }

    @Test
    @Order(1)
    void aSecondStartRaisesTheFirstWindowAndExitsAndAStaleLockIsTakenOver(@TempDir Path home) throws Exception {
        try (ObservedConsole first = new ObservedConsole(home)) {
            first.minimize();
            first.awaitOutput("minimized");
            try (ObservedConsole second = new ObservedConsole(home, "--data", data.toString())) {
                assertThat(second.awaitExit()).isZero();
            }
            first.awaitOutput("restored", "· 1 node");
        }
        try (ObservedConsole next = new ObservedConsole(home)) {
            next.awaitOutput("restored");
        }
    }

    @Test
    @Order(1)
    void quitEndsTheOpenConsoleWithoutAQuestionAndKeepsTheCluster(@TempDir Path home) throws Exception {
        try (ObservedConsole alone = new ObservedConsole(home, "--quit")) {
            assertThat(alone.awaitExit()).isZero();
            alone.awaitOutput("No console is open");
        }
        try (ObservedConsole open = new ObservedConsole(home, "--data", data.toString())) {
            open.awaitOutput("· 1 node");
            try (ObservedConsole quit = new ObservedConsole(home, "--quit")) {
                assertThat(quit.awaitExit()).isZero();
            }
            assertThat(open.awaitExit()).isZero();
        }
        assertThat(new SupervisedCluster(data).running(data)).isPresent();
    }

    @Test
    @Order(1)
    @DisabledOnOs(value = OS.MAC, disabledReason = "there the request is Quit")
    void closingAMinimizedWindowShowsTheQuestion(@TempDir Path home) throws Exception {
        try (ObservedConsole console = new ObservedConsole(home, "--data", data.toString())) {
            console.awaitOutput("· 1 node");
            console.minimize();
            console.awaitOutput("minimized");
            console.requestClose();
            console.awaitOutput("restored", "Close the console?");
        }
    }

    @Test
    @Order(2)
    void aKilledConsoleLeavesTheClusterServingAndTheNextAdoptsItWithJobsAndHistory(@TempDir Path home)
            throws Exception {
        withoutDisplay("produce", "payments", "before");
        try (MetadataStores stores = ResendTest.stores(data)) {
            ResendTest.makeLetters(stores.deadLetters(), "payments", "billing", 1_000);
        }
        Process resend = new ProcessBuilder(
                        command("dls", "resend", "--station", "payments", "--to-station", ".", "--rate", "1"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String job = "Resend dead letters from payments";
        try (ObservedConsole killed = new ObservedConsole(home, "--data", data.toString())) {
            killed.awaitOutput("· 1 node");
            killed.press("nav-cluster");
            killed.press("nav-activity");
            killed.awaitOutput(job);
        } finally {
            resend.destroyForcibly();
        }
        withoutDisplay("produce", "made-meanwhile", "after");
        try (ObservedConsole next = new ObservedConsole(home, "--data", data.toString())) {
            next.awaitOutput("· 1 node", job, "running", "made-meanwhile", "station payments");
        }
    }

    @Test
    @Order(3)
    void upProduceTailAndDownNeedNoDisplay(@TempDir Path folder) throws Exception {
        withoutDisplay("produce", "orders", "first");
        Path output = folder.resolve("tail");
        Process tail = new ProcessBuilder(command("tail", "orders"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> {
                        Cli.run("produce", "orders", "followed", "--data", data.toString());
                        assertThat(Files.readString(output)).contains("followed");
                    });
        } finally {
            tail.destroy();
        }
        withoutDisplay("down");
        assertThat(new SupervisedCluster(data).running(data)).isEmpty();
    }
}
