package dev.stationmaster.desktop.follow;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.follow.Hop.Link;
import dev.stationmaster.desktop.follow.Outcome.Kind;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.engine.contract.AmqpDeath;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.FollowView.Gap;
import dev.stationmaster.gateway.contract.FollowView.Hit;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The way of an ID as a tree of stations and services, in the order of its steps. The messages decide what is on it;
/// the map adds the names of services, and the stations that usually come next. Immutable.
public final class FollowPath {
    private static final Set<String> DEATH_REASONS = Set.of("rejected", "expired", "maxlen", "delivery_limit");

    /// The dispositions that prove no delivery.
    private static final Set<String> UNDELIVERED =
            Set.of("waiting", "saved", "skipped", "removed", "expired", "before-start", "not-recorded");

    /// These gaps are properties of a station. The others are failures of the search, which can hide anything.
    private static final Set<String> LOCAL_GAPS = Set.of(Gap.CONSUMED, Gap.REMOVED, Gap.COMPRESSED);

    private final FollowView result;
    private final Topology topology;
    private final Map<String, List<Hit>> hits;
    private final Map<String, Hop> steps = new LinkedHashMap<>();
    private final List<Hop> consumers = new ArrayList<>();
    private final Map<String, Hop> producers = new HashMap<>();
    private final Map<String, String> inferredProducers = new HashMap<>();
    private final Map<String, Long> reachedMillis = new HashMap<>();
    private @Nullable Hop start;

    public FollowPath(FollowView result, Topology topology) {
        this.result = result;
        this.topology = topology;
        hits = result.hits().reversed().stream()
                .collect(Collectors.groupingBy(Hit::station, LinkedHashMap::new, Collectors.toList()));
        hits.values().forEach(this::addStep);
        NextHops next = new NextHops(result, topology);
        for (Hop consumer : consumers) {
            // A queue that has dead-lettered its message has no hit.
            for (Hit input : hits.getOrDefault(consumer.station(), List.of()).stream()
                    .limit(1)
                    .toList()) {
                if (consumer.has(Kind.ACKNOWLEDGED)) {
                    next.add(consumer, input).forEach(station -> markReached(station, input));
                } else if (consumer.has(Kind.FAILED)) {
                    next.addUnsearched(consumer, input).forEach(station -> markReached(station, input));
                }
            }
        }
    }

    /// Empty if nothing was found.
    public Optional<Hop> start() {
        return Optional.ofNullable(start);
    }

    public Conclusion conclusion() {
        return Conclusion.of(result, List.copyOf(steps.values()), gaps());
    }

    /// The gaps that can hide a part of this path. Those are all if it is unknown where it may continue.
    public List<Gap> gaps() {
        if (result.hits().isEmpty()) {
            return result.gaps();
        }
        boolean isKnown = topology.isComplete()
                && consumers.stream()
                        .filter(hop -> hop.has(Kind.ACKNOWLEDGED) || hop.has(Kind.UNKNOWN))
                        .filter(hop -> hop.next().stream().allMatch(next -> next.link() == Link.NONE))
                        .noneMatch(
                                hop -> hop.has(Kind.UNKNOWN) || clientsOf(hop).isEmpty());
        long elsewhereMillis =
                isKnown ? Long.MAX_VALUE : result.hits().getLast().message().storedMillis();
        return result.gaps().stream()
                .filter(gap -> !LOCAL_GAPS.contains(gap.cause())
                        || isAfter(gap, reachedMillis.getOrDefault(gap.station(), elsewhereMillis)))
                .toList();
    }

    /// Whether the gap may hide a message that was stored after that time.
    static boolean isAfter(Gap gap, long millis) {
        Long before = gap.beforeMillis();
        return (before == null ? Long.MAX_VALUE : before) > millis;
    }

    /// Who published a message; `""` if that is unknown. A NATS message does not say, so the map is asked.
    public String producer(Hit hit) {
        String inferred = inferredProducers.get(hit.station());
        return hit.message().producer().isEmpty() && inferred != null
                ? t("followid.inferred", inferred)
                : GroupLabel.ofProducer(hit.message().producer());
    }

    /// The service that a group belongs to, or else the group.
    public String consumer(Hit hit, Delivery delivery) {
        return lacksConsumer(hit, delivery) ? t("followid.no.consumer") : consumer(hit.station(), delivery.group());
    }

    /// Whether it waits in a queue of which no consumer is known.
    private boolean lacksConsumer(Hit hit, Delivery delivery) {
        return delivery.group().equals(FollowText.QUEUE_GROUP)
                && delivery.dispositionOrState().equals("waiting")
                && topology.isUnattended(hit.station(), delivery.group())
                && topology.consumers(hit.station(), delivery.group()).isEmpty();
    }

    private String consumer(String station, String group) {
        return Topology.soleName(topology.consumers(station, group)).orElseGet(() -> FollowText.group(station, group));
    }

    private void markReached(String station, Hit hit) {
        reachedMillis.merge(station, hit.message().storedMillis(), Math::min);
    }

    private List<Vertex> clientsOf(Hop consumer) {
        return topology.consumers(consumer.station(), consumer.group());
    }

    private void addStep(List<Hit> own) {
        Hit first = own.getFirst();
        String station = first.station();
        markReached(station, first);
        Optional<Hop> failed = own.stream().filter(this::isParked).findFirst().map(this::addDeath);
        Hop step =
                Hop.ofStation(station, StationName.of(station), t("followid.box.step", steps.size() + 1, own.size()));
        failed.ifPresentOrElse(previous -> previous.add(step, Link.RECORDED), () -> attach(step, first));
        steps.put(station, step);
        for (Hit hit : own) {
            if (hit.deadLetter() != null
                    && hit.message().sequence() == 0
                    && hit.message().delivery().isEmpty()) {
                step.note(new Outcome(
                        Kind.FAILED,
                        t("followid.refused"),
                        FollowText.withReason(t("followid.end.refused", step.label()), hit)));
            }
            hit.message().delivery().forEach(delivery -> addDelivery(step, hit, delivery));
        }
    }

    private void addDelivery(Hop step, Hit hit, Delivery delivery) {
        String group = delivery.group();
        boolean isUnattended = topology.isUnattended(hit.station(), group);
        Outcome outcome = Outcome.of(hit, delivery, consumer(hit.station(), group), isUnattended);
        if (lacksConsumer(hit, delivery)) {
            step.note(new Outcome(
                    Kind.UNATTENDED,
                    t("followid.box.no.consumer", step.caption()),
                    t("followid.end.no.consumer", step.label())));
            return;
        }
        boolean isDelivered = !UNDELIVERED.contains(delivery.dispositionOrState());
        consumerOf(step, group, isDelivered ? Link.RECORDED : Link.NOT_TAKEN).note(outcome);
    }

    private Hop consumerOf(Hop step, String group, Link link) {
        for (Hop hop : step.next()) {
            if (!hop.isStation() && hop.group().equals(group)) {
                return hop;
            }
        }
        String name =
                step.station().isEmpty() ? t("followid.queue.consumer", step.label()) : consumer(step.station(), group);
        Hop hop = step.add(Hop.ofService(step.station(), group, name, ""), link);
        consumers.add(hop);
        return hop;
    }

    /// Whether it waits in a dead-letter queue. One that has expired into a queue with consumers was only delayed, and
    /// one that is back in its own queue is being retried.
    private boolean isParked(Hit hit) {
        AmqpDeath death = hit.death();
        return death != null
                && DEATH_REASONS.contains(death.reason())
                && !topology.stationOfQueue(death.queue(), hit.station())
                        .orElse(death.queue())
                        .equals(hit.station())
                && (!death.reason().equals("expired") || topology.isUnattended(hit.station(), FollowText.QUEUE_GROUP));
    }

    /// Adds the queue that dead-lettered a message, which no longer has it. Returns the hop at which it failed.
    private Hop addDeath(Hit hit) {
        AmqpDeath death = Optional.ofNullable(hit.death()).orElseThrow();
        String station = topology.stationOfQueue(death.queue(), hit.station()).orElse("");
        Hop queue = steps.get(station.isEmpty() ? death.queue() : station);
        if (queue == null) {
            queue = Hop.ofStation(station, death.queue(), t("followid.box.step", steps.size() + 1, 1));
            Hop previous = publisherOnPath(station, "").or(this::lastHop).orElse(null);
            append(previous, queue, publisherOnPath(station, "").isPresent() ? Link.INFERRED : Link.NONE);
            steps.put(station.isEmpty() ? death.queue() : station, queue);
        }
        boolean wasDelivered = List.of("rejected", "delivery_limit").contains(death.reason());
        Hop failed = wasDelivered ? consumerOf(queue, FollowText.QUEUE_GROUP, Link.RECORDED) : queue;
        failed.note(new Outcome(
                Kind.FAILED,
                t("followid.box." + death.reason()),
                t(
                        "followid.end.failed",
                        t("followid.failure." + death.reason(), failed.label(), 1),
                        t("followid.fate.parked", StationName.of(hit.station())))));
        return failed;
    }

    private void attach(Hop step, Hit first) {
        String producer = first.message().producer();
        Optional<Hop> service = publisherOnPath(step.station(), producer);
        if (service.isPresent()) {
            Topology.soleName(clientsOf(service.get())).ifPresent(name -> inferredProducers.put(step.station(), name));
            service.get().add(step, isNamed(service.get(), producer) ? Link.RECORDED : Link.INFERRED);
            return;
        }
        for (Hop earlier : steps.values()) {
            if (topology.copies(earlier.station()).contains(step.station())) {
                earlier.add(step, Link.INFERRED);
                return;
            }
        }
        Optional<String> sole = topology.solePublisher(step.station());
        sole.ifPresent(name -> inferredProducers.put(step.station(), name));
        String name = sole.filter(client -> producer.isEmpty() || GroupLabel.isOfClient(producer, client))
                .orElseGet(() -> GroupLabel.ofProducer(producer));
        Hop previous = lastHop().orElse(null);
        if (name.isEmpty()) {
            append(previous, step, Link.NONE);
        } else {
            producers
                    .computeIfAbsent(
                            name,
                            _ -> append(
                                    previous,
                                    Hop.ofService(step.station(), "", name, t("messages.producer")),
                                    Link.NONE))
                    .add(step, producer.isEmpty() ? Link.INFERRED : Link.RECORDED);
        }
    }

    /// The latest consumer that has received the ID and has the producer's name, or else publishes to the station.
    private Optional<Hop> publisherOnPath(String station, String producer) {
        List<Hop> served = consumers.reversed().stream()
                .filter(hop -> hop.link() == Link.RECORDED || hop.has(Kind.UNKNOWN))
                .toList();
        return Stream.concat(
                        served.stream().filter(hop -> isNamed(hop, producer)),
                        served.stream()
                                .filter(hop -> topology.outputs(clientsOf(hop)).contains(station)))
                .findFirst();
    }

    /// An instance may add a number to the name of its service.
    private static boolean isNamed(Hop service, String producer) {
        String name = service.label().toLowerCase(Locale.ROOT);
        return producer.equals(name)
                || producer.replaceFirst("[-_]\\d+$", "").equals(name)
                || GroupLabel.isOfClient(producer, service.label());
    }

    /// The end of the path so far, behind which a step goes if its origin is unknown.
    private Optional<Hop> lastHop() {
        return steps.values().stream()
                .reduce((_, later) -> later)
                .map(step -> step.next().stream()
                        .filter(hop -> hop.next().isEmpty())
                        .findFirst()
                        .orElse(step));
    }

    private Hop append(@Nullable Hop previous, Hop hop, Link link) {
        if (previous != null) {
            return previous.add(hop, link);
        }
        start = hop;
        return hop;
    }
}
