package dev.stationmaster.desktop.feature.firstrun;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.firstrun.FirstRunModel.Phase;
import dev.stationmaster.desktop.feature.firstrun.FirstRunModel.Ports;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstRunModelTest {
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final PreviewCluster local = new PreviewCluster();
    private final List<LocalCluster.Running> ready = new ArrayList<>();
    private final FirstRunModel model = new FirstRunModel(local, runner, Clock.systemUTC(), ready::add);

    @Test
    void portsAreFreeOrNamed() {
        model.check();
        assertThat(model.portsProperty().get()).isEqualTo(Ports.FREE);
        local.portTaken = true;
        model.check();
        assertThat(model.portsProperty().get()).isEqualTo(Ports.TAKEN);
        assertThat(model.checks())
                .anySatisfy(check -> assertThat(check.holder()).isEqualTo("php-fpm (pid 812)"));
    }

    @Test
    void aTakenMqttPortDoesNotCountAsOneThatTheClusterNeeds() {
        local.mqttPortTaken = true;
        model.check();
        assertThat(model.portsProperty().get()).isEqualTo(Ports.OPTIONAL_TAKEN);

        local.portTaken = true;
        model.check();
        assertThat(model.portsProperty().get()).isEqualTo(Ports.TAKEN);
    }

    @Test
    void startTellsItsStepsAndEndsReady() {
        model.start();
        assertThat(model.phaseProperty().get()).isEqualTo(Phase.READY);
        assertThat(model.steps()).hasSize(5).allMatch(step -> step.phase() == LocalCluster.Step.Phase.DONE);
        assertThat(ready).hasSize(1);
    }

    @Test
    void failedStartGoesBackAndSaysWhy() {
        FirstRunModel unlucky = new FirstRunModel(
                new PreviewCluster() {
                    @Override
                    public Running start(Plan plan, Consumer<Step> progress) {
                        throw LinkException.refused("SM-PORT-TAKEN", "port 6666 (client) is taken by other (pid 12)");
                    }
                },
                runner,
                Clock.systemUTC(),
                ready::add);
        unlucky.start();
        assertThat(unlucky.phaseProperty().get()).isEqualTo(Phase.CHOOSING);
        assertThat(unlucky.problemProperty().get())
                .hasValueSatisfying(problem -> assertThat(problem.code()).isEqualTo("SM-PORT-TAKEN"));
        assertThat(ready).isEmpty();
    }

    @Test
    void aDamagedDataDirectoryIsReportedByTheCheck(@TempDir Path data) throws IOException {
        OwnedDirectory.claim(data, DirectoryKind.CLUSTER);
        Files.writeString(data.resolve("cluster.json"), "{");
        FirstRunModel damaged = new FirstRunModel(new SupervisedCluster(data), runner, Clock.systemUTC(), ready::add);

        damaged.check();

        assertThat(damaged.problemProperty().get())
                .hasValueSatisfying(problem -> assertThat(problem.message()).contains("cluster.json is damaged"));
    }

    @Test
    void aRefusedFolderIsReportedUntilAnotherIsChosen(@TempDir Path project) throws IOException {
        Files.writeString(project.resolve("secrets.json"), "{}");
        FirstRunModel refused =
                new FirstRunModel(new SupervisedCluster(project), runner, Clock.systemUTC(), ready::add);
        refused.check();
        assertThat(refused.portsProperty().get()).isEqualTo(Ports.UNKNOWN);
        assertThat(refused.problemProperty().get()).map(Problem::code).contains("SM-DATA-FOREIGN");

        refused.dataProperty().set(project.resolve("data"));
        refused.check();
        assertThat(refused.problemProperty().get()).isEmpty();
    }

    @Test
    void cancelledStartSaysThatNothingRuns() {
        runner.hold();
        model.start();
        model.cancel();
        runner.release();
        assertThat(model.phaseProperty().get()).isEqualTo(Phase.CHOOSING);
        assertThat(model.problemProperty().get())
                .hasValueSatisfying(problem -> assertThat(problem.code()).isEqualTo("SM-CANCELLED"));
        assertThat(ready).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 3", "5, 3"})
    void theFirstStationIsReplicatedWhereThereAreEnoughNodes(int nodeCount, int replicas) {
        List<StationRequest> created = new ArrayList<>();
        PreviewLink link = new PreviewLink() {
            @Override
            public void createStation(StationRequest request) {
                created.add(request);
            }
        };
        link.isNew = true;
        link.nodes = nodeCount;
        model.sendFirst(link, "{}", (_, _, _) -> {}, _ -> {});
        assertThat(created).extracting(StationRequest::replicas).containsExactly(replicas);
    }

    @Test
    void firstMessageMakesItsStationOnlyWhenItIsMissing() {
        PreviewLink link = new PreviewLink();
        List<String> stored = new ArrayList<>();
        model.sendFirst(
                link,
                "{}",
                (station, partition, sequence) -> stored.add(station + partition + "/" + sequence),
                failure -> {});
        assertThat(link.calls).containsExactly("stations", "produce hello");
        assertThat(stored).containsExactly("hello1/12412");
    }
}
