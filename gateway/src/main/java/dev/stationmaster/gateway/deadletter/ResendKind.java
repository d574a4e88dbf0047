package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.jobs.JobKind;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.Job;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Sends dead letters once more: to the groups that failed, or to a station.
public final class ResendKind implements JobKind {
    /// Several who ask for the same letters at one moment mean one sending.
    private static final Duration SAME_MOMENT = Duration.ofSeconds(2);

    /// @param letters those that there were at `untilMillis`
    /// @param toStation `""` for the groups that failed
    private record Wish(LetterSelection letters, String toStation, List<String> edits, long untilMillis) {}

    private final DeadLetterStore letters;
    private final BrokerLink link;
    private final BiConsumer<StationsReply.Station, byte[]> schemaCheck;
    private final Function<String, Optional<StationsReply.Station>> stations;
    private final InstantSource clock;

    /// @param schemaCheck throws a [Refusal] for a payload that does not fit the station's schema
    /// @param stations finds one by its name
    public ResendKind(
            DeadLetterStore letters,
            BrokerLink link,
            BiConsumer<StationsReply.Station, byte[]> schemaCheck,
            Function<String, Optional<StationsReply.Station>> stations,
            InstantSource clock) {
        this.clock = clock;
        this.letters = letters;
        this.link = link;
        this.schemaCheck = schemaCheck;
        this.stations = stations;
    }

    @Override
    public String name() {
        return JobRequest.RESEND;
    }

    @Override
    public Plan plan(JobRequest request) {
        String toStation =
                request.toStation() == null ? "" : request.toStation().toLowerCase(Locale.ROOT);
        DeadLetterChoice chosen = Choices.named(request.selection());
        boolean isNamed = !toStation.isEmpty() && !toStation.equals(JobRequest.HOME);
        if (isNamed && stations.apply(toStation).isEmpty()) {
            throw Refusal.unknownStation(toStation);
        }
        List<String> edits = MendQuery.edits(request.edits()).stream()
                .map(PayloadEdit::toString)
                .toList();
        Instant now = clock.instant();
        // Whoever names letters hears of each, also of those that are gone.
        long total = chosen.ids().isEmpty()
                ? letters.count(fit(chosen, toStation), endOf(now.toEpochMilli()))
                : chosen.ids().size();
        byte[] wish = Json.bytes(new Wish(request.selection(), toStation, edits, now.toEpochMilli()));
        return new Plan(chosen.station(), total, new String(wish, StandardCharsets.UTF_8));
    }

    /// The times of letters are finer than milliseconds.
    private static Instant endOf(long millis) {
        return Instant.ofEpochMilli(millis + 1);
    }

    /// What was asked for, from what a job keeps of it.
    public static JobRequest asked(String request) {
        Wish wish = Json.read(request.getBytes(StandardCharsets.UTF_8), Wish.class);
        return JobRequest.resend(wish.letters(), wish.toStation(), null, null).edited(wish.edits());
    }

    /// One that a schema refused has no group to go back to.
    private static DeadLetterChoice fit(DeadLetterChoice chosen, String toStation) {
        return toStation.isEmpty() ? chosen.ofKind(DeadLetter.Kind.POISON) : chosen;
    }

    @Override
    public Work open(Job job, String request) {
        Wish wish = Json.read(request.getBytes(StandardCharsets.UTF_8), Wish.class);
        DeadLetterChoice chosen = Choices.of(wish.letters());
        List<Long> named = chosen.ids().stream().sorted().toList();
        Instant until = endOf(wish.untilMillis());
        List<PayloadEdit> edits = MendQuery.edits(wish.edits());
        LetterSender sender = wish.toStation().isEmpty()
                ? new GroupSender(letters, link, edits, job.createdAt().minus(SAME_MOMENT))
                : new StationSender(letters, link, schemaCheck, stations, edits, job, wish.toStation());
        return (position, itemsMax) -> {
            List<Long> next = named.isEmpty()
                    ? letters.ids(fit(chosen, wish.toStation()), until, position, itemsMax)
                    : named.stream().filter(id -> id > position).limit(itemsMax).toList();
            return next.isEmpty() ? Optional.empty() : Optional.of(sender.send(next));
        };
    }
}
