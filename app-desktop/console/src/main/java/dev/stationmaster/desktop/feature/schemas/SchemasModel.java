package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// All schemas, one of them whole, and what its versions say of a message that somebody typed.
public final class SchemasModel extends LiveModel<SchemasModel.Seen> {
    /// Versions that a message is held against.
    private static final int TRIED_MAX = 4;

    /// @param chosen null without any schema
    public record Seen(
            List<SchemasView.Row> schemas, @Nullable SchemaView chosen) {}

    /// @param text why it does not fit; empty when it does
    public record Verdict(int version, Optional<String> text) {}

    private final Supplier<ConsoleLink> link;
    private final ReadOnlyObjectWrapper<List<Verdict>> verdicts = new ReadOnlyObjectWrapper<>(List.of());
    private String name;
    private String message = "";

    /// @param name of the schema to begin with, `""` for the first
    public SchemasModel(String name, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.name = name;
        this.link = link;
    }

    ConsoleLink link() {
        return link.get();
    }

    /// The newest version first; none while no message is typed.
    ReadOnlyObjectProperty<List<Verdict>> verdictsProperty() {
        return verdicts.getReadOnlyProperty();
    }

    void choose(String schema) {
        if (!schema.equals(name)) {
            name = schema;
            askAgain();
        }
    }

    @Override
    protected BackgroundTask.Work<Seen> request() {
        ConsoleLink cluster = link.get();
        String wanted = name;
        return progress -> {
            List<SchemasView.Row> rows = cluster.schemas().schemas();
            Optional<SchemasView.Row> row = rows.stream()
                    .filter(one -> one.name().equals(wanted))
                    .findFirst()
                    .or(() -> rows.stream().findFirst());
            return new Seen(rows, row.map(one -> cluster.schema(one.name())).orElse(null));
        };
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Seen seen) {
        return seen.schemas().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
    }

    /// Holds a message against the newest versions; what comes of it stands in [#verdictsProperty].
    void attempt(SchemaView schema, String text) {
        message = text;
        if (text.isBlank()) {
            verdicts.set(List.of());
            return;
        }
        ConsoleLink cluster = link.get();
        String payload = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        runner().run(BackgroundTask.quiet("try a message", progress -> {
                    List<Verdict> all = new ArrayList<>();
                    for (SchemaView.Version version :
                            schema.versions().stream().limit(TRIED_MAX).toList()) {
                        all.add(verdict(cluster, schema.name(), version.number(), payload));
                    }
                    return all;
                })
                .onSuccess(all -> {
                    // Typing goes on while an answer is awaited.
                    if (message.equals(text)) {
                        verdicts.set(List.copyOf(all));
                    }
                }));
    }

    private static Verdict verdict(ConsoleLink cluster, String schema, int version, String payload) {
        SchemaTrial trial = cluster.trySchema(schema, new SchemaTrial.Request(version, payload, null, null));
        return new Verdict(
                version,
                trial.failures().stream().map(SchemaTrial.Failure::text).findFirst());
    }

    /// Reads the first rejected message among the results, or else the newest message of the schema's first station.
    void sample(
            SchemaView schema, List<ImpactModel.Result> results, Consumer<String> found, Consumer<Throwable> failed) {
        ConsoleLink cluster = link.get();
        runner().run(BackgroundTask.quiet("read a message", _ -> sample(cluster, schema, results))
                .onSuccess(found)
                .onFailure(failed));
    }

    private static String sample(ConsoleLink cluster, SchemaView schema, List<ImpactModel.Result> results) {
        for (ImpactModel.Result result : results) {
            SchemaTrial trial = result.trial();
            MessagePlace place = trial == null || trial.failures().isEmpty()
                    ? null
                    : trial.failures().getFirst().place();
            if (place != null) {
                return payload(cluster, result.station(), place.partition(), place.sequence());
            }
        }
        String station = schema.stations().getFirst();
        return cluster.messages(station, MessageQuery.NEWEST.atMost(1)).messages().stream()
                .findFirst()
                .map(newest -> payload(cluster, station, newest.partition(), newest.sequence()))
                .orElseThrow(
                        () -> new IllegalStateException(t("schemas.impact.empty", StationName.queueLabel(station))));
    }

    private static String payload(ConsoleLink cluster, String station, int partition, long sequence) {
        return new String(cluster.message(station, partition, sequence).readable(), StandardCharsets.UTF_8);
    }

    /// Makes a schema or a new version, or only says what is wrong with it.
    ///
    /// @param told gets the answer, or why there is none
    void put(SchemaRequest request, Consumer<SchemaRequest.Answer> told, Consumer<String> failed) {
        ConsoleLink cluster = link.get();
        runner().run(BackgroundTask.quiet("schema " + request.name(), progress -> cluster.putSchema(request))
                .onSuccess(told)
                .onFailure(failure -> failed.accept(Problem.of(failure).message())));
    }
}
