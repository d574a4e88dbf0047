package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.StationRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import javafx.event.ActionEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Leads the console through what is hard to show well, on a real cluster of three nodes with the npm client:
/// `HardCases PICTURES EMPTY-FOLDER NPM-FOLDER`. Fails where words do not come, and prints how soon troubles were
/// shown.
public final class HardCases {
    private static final String LONG_NAME = "team-a.orders.europe-west.priority-customers.confirmed-and-paid.shard-";

    private final SupervisedCluster local;
    private final Visitor visitor;
    private final Path npm;
    private final List<Process> clients = new ArrayList<>();
    private ConsoleLink link;

    private HardCases(Path pictures, Path work, Path npm) throws Exception {
        this.npm = npm;
        local = new SupervisedCluster(work.resolve("data"));
        visitor = new Visitor(local, Preferences.read(work.resolve("preferences")), pictures);
    }

    public static void main(String[] words) throws Exception {
        Camera.start();
        HardCases cases = new HardCases(Path.of(words[0]), Path.of(words[1]), Path.of(words[2]));
        Runtime.getRuntime().addShutdownHook(new Thread(cases::stop));
        try {
            cases.firstMinute();
            cases.messages();
            cases.names();
            cases.traffic();
            cases.sizes();
            cases.members();
            cases.nodes();
        } catch (Exception failure) {
            failure.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private void stop() {
        clients.forEach(Process::destroyForcibly);
        local.running(local.defaultData()).ifPresent(running -> local.stop(running.data()));
    }

    private void firstMinute() throws Exception {
        visitor.act(() -> visitor.rooms().firstRun().freePortsProperty().set(true));
        visitor.press("nodes-1");
        visitor.press("act-start");
        visitor.until("a node", () -> Files.exists(local.defaultData().resolve("node-1/raft")));
        visitor.press("act-cancel");
        visitor.read("was canceled");
        visitor.press("nodes-3");
        visitor.shoot("cases/start-cancelled");
        visitor.press("act-start");
        visitor.read("cluster is ready");
        visitor.shoot("cases/first-message");
        visitor.press("act-first-send");
        visitor.read("^JSON$");
        link = Camera.onFx(visitor.rooms().desk().session()::link);
        visitor.go(new Place.Stations(), "^hello$");
        visitor.shoot("cases/first-station");
    }

    private void messages() throws Exception {
        send("{\"file\":\"invoice\u202efdp.exe\"}");
        send("[" + "7".repeat(1_200) + "]");
        visitor.go(new Place.Messages("hello", 0, "oldest"), "7777");
        visitor.choose("messages-table", 1);
        visitor.shoot("cases/direction-mark");
        visitor.choose("messages-table", 2);
        visitor.read("exceeds");
        visitor.shoot("cases/long-number");
        for (int sequence = 4; sequence <= 400; sequence++) {
            send("{\"number\":" + sequence + "}");
        }
        link.deleteMessages(
                "hello",
                LongStream.rangeClosed(101, 400)
                        .mapToObj(sequence -> new MessagePlace(1, sequence))
                        .toList());
        visitor.go(new Place.Messages("hello", 1, "newest"), "^100$");
        visitor.shoot("cases/below-a-hole");
        visitor.go(new Place.Messages("hello", 1, "time:1"), "invoice");
        visitor.type(
                "messages-value",
                Figures.timeMillis(link.message("hello", 1, 60).storedMillis()));
        visitor.act(() -> visitor.scene().lookup("#messages-value").fireEvent(new ActionEvent()));
        visitor.read("^60$");
        visitor.shoot("cases/time-typed-back");
    }

    private void send(String text) {
        link.produce("hello", new ProduceRequest(null, text, null, null, true));
    }

    private void names() throws Exception {
        for (int shard = 1; shard <= 4; shard++) {
            link.createStation(StationRequest.named(LONG_NAME + shard));
        }
        visitor.go(new Place.Station(LONG_NAME + 1), "^healthy$");
        visitor.shoot("cases/long-name");
        visitor.go(new Place.Stations(), "ard-4");
        visitor.shoot("cases/similar-names");
        visitor.act(() -> visitor.scene().lookup("#nav-settings").requestFocus());
        visitor.until("the focus in the page", () -> {
            visitor.scene()
                    .getFocusOwner()
                    .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.TAB, false, false, false, false));
            return "stations-filter".equals(visitor.scene().getFocusOwner().getId());
        });
        visitor.shoot("cases/keyboard");
        for (int shard = 1; shard <= 4; shard++) {
            link.removeStation(LONG_NAME + shard);
        }
        visitor.press("act-station-create");
        visitor.press("create-advanced");
        visitor.type("create-name", "my orders");
        visitor.shoot("cases/name-refused");
        visitor.press("dialog-cancel");
    }

    private void traffic() throws Exception {
        client("scene.cjs", "900", "3");
        visitor.go(Place.Messages.newest("orders"), "checkout");
        visitor.choose("messages-table", 3);
        visitor.read("Paused");
        visitor.shoot("cases/chosen-while-following");
    }

    private void sizes() throws Exception {
        record Size(String name, int width, int height, int textPercent) {}
        for (Size size : List.of(
                new Size("960", 960, 700, 100),
                new Size("1920", 1920, 1080, 100),
                new Size("text-200", 1920, 1080, 200))) {
            visitor.resize(size.width, size.height, size.textPercent);
            visitor.go(new Place.Cluster(), "leads");
            visitor.shoot("sizes/cluster-" + size.name);
            visitor.go(new Place.Stations(), "payments");
            visitor.shoot("sizes/stations-" + size.name);
            visitor.go(new Place.Station("orders"), "billing");
            visitor.shoot("sizes/station-" + size.name);
            visitor.go(Place.Messages.newest("orders"), "Ada|Grace|checkout");
            visitor.choose("messages-table", 0);
            visitor.shoot("sizes/messages-" + size.name);
            visitor.go(new Place.Group("orders", "billing"), "billing-1");
            visitor.shoot("sizes/group-" + size.name);
            visitor.go(new Place.Connect(), "Python");
            visitor.shoot("sizes/connect-" + size.name);
        }
        visitor.resize(1280, 800, 100);
    }

    private void members() throws Exception {
        visitor.go(new Place.Station("orders"), "import.*, 0]");
        visitor.shoot("cases/idle-producer");
        Process member = client("member.cjs", "payments", "receipts", "writer-1", "900");
        long begun = System.currentTimeMillis();
        visitor.go(new Place.Group("payments", "receipts"), "writer-1");
        tell("a slow member, after its first message", visitor.read("0\\.9 s") - begun);
        visitor.shootBothTones("cases/member-slow");
        long killed = System.currentTimeMillis();
        member.destroyForcibly();
        tell("a killed member", visitor.read("writer-1 \\(disconnected") - killed);
        visitor.shootBothTones("cases/member-killed");
    }

    private void nodes() throws Exception {
        visitor.go(new Place.Group("payments", "ledger"), "ledger-1");
        int leader = link.station("payments").partitions().getFirst().leader();
        long killed = System.currentTimeMillis();
        link.node(leader, NodeAction.KILL);
        long shown = visitor.read("moved from node " + leader + " to node \\d \\(");
        EventView change = link.history("payments", 300).events().reversed().stream()
                .filter(event -> event.kind() == EventKind.LEADER)
                .findFirst()
                .orElseThrow();
        tell("a new leader, after the kill", shown - killed);
        tell("… after the time without one", shown - killed - change.durationMillis());
        visitor.shootBothTones("cases/leader-killed");
        visitor.go(new Place.Cluster(), "exit 137");
        visitor.shoot("cases/node-killed");
        visitor.resize(960, 700, 100);
        visitor.shoot("sizes/node-killed-960");
        visitor.resize(1280, 800, 100);

        link.node(leader % 3 + 1, NodeAction.KILL);
        visitor.read("1 of 3");
        visitor.read("deliver no messages.*orders");
        visitor.shoot("cases/majority-lost");
        visitor.go(new Place.Station("orders"), "no leader");
        visitor.shoot("cases/figures-unknown");
        visitor.press("act-message-send");
        visitor.press("dialog-act");
        visitor.until("a refusal", () -> visitor.scene().lookup("#send-refusal").isManaged());
        visitor.shoot("cases/send-refused");
        visitor.press("dialog-cancel");

        visitor.go(new Place.Cluster(), "exit 137");
        visitor.press("act-node-" + leader + "-start");
        visitor.read("starting");
        visitor.shoot("cases/node-starting");
        visitor.read("2 of 3");
        stop();
        visitor.read("stopped outside this window");
        visitor.shoot("cases/stopped-elsewhere");
    }

    private static void tell(String what, long millis) {
        System.out.printf("%-40s shown in %,d ms%n", what, millis);
    }

    /// Starts a script and waits for its first line.
    private Process client(String script, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "node",
                npm.resolve(script).toString(),
                link.cluster().nodes().getFirst().client()));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        clients.add(process);
        if (process.inputReader().readLine() == null) {
            throw new IOException(command + " ended without a word");
        }
        return process;
    }
}
