package dev.stationmaster.desktop.follow;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.follow.Hop.Link;
import dev.stationmaster.desktop.follow.Outcome.Kind;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.FollowView.Gap;
import dev.stationmaster.gateway.contract.FollowView.Hit;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Checks whether a service that acknowledged an ID has published it to one of its stations.
record NextHops(FollowView result, Topology topology) {
    /// A service may acknowledge first, and publish then.
    private static final long PUBLISH_DELAY_MILLIS = 5_000;

    /// Adds the stations that the ID has not reached behind the consumer, unless it has reached another.
    ///
    /// @return all stations that the consumer publishes to
    Set<String> add(Hop consumer, Hit input) {
        List<Vertex> clients = topology.consumers(consumer.station(), consumer.group());
        Set<String> outputs = topology.outputs(clients);
        boolean isPassedOn = consumer.next().stream().anyMatch(hop -> hop.link() != Link.NONE)
                || result.hits().stream()
                        .anyMatch(hit -> !hit.key().equals(input.key())
                                && outputs.contains(hit.station())
                                && hit.message().storedMillis()
                                        >= input.message().storedMillis());
        List<String> missing = outputs.stream().filter(this::isMissing).toList();
        FollowView.Scope scope = result.scope();
        if (isPassedOn || missing.isEmpty() || result.next() != null || scope == null) {
            return outputs;
        }
        missing.forEach(station -> addMissing(consumer, station, input));
        if (missing.stream().allMatch(station -> gapIn(station, input).isEmpty())) {
            consumer.note(outcome(consumer, input, missing, scope, clients));
        }
        return outputs;
    }

    /// Adds the stations that could not be searched behind a consumer that failed, which may have published first.
    ///
    /// @return all stations that the consumer publishes to
    Set<String> addUnsearched(Hop consumer, Hit input) {
        Set<String> outputs = topology.outputs(topology.consumers(consumer.station(), consumer.group()));
        outputs.stream()
                .filter(station -> isMissing(station) && gapIn(station, input).isPresent())
                .forEach(station -> addMissing(consumer, station, input));
        return outputs;
    }

    private boolean isMissing(String station) {
        return result.hits().stream().noneMatch(hit -> hit.station().equals(station));
    }

    private void addMissing(Hop consumer, String station, Hit input) {
        String caption = gapIn(station, input)
                .map(gap -> t(gap.cause().equals(Gap.CONSUMED) ? "followid.box.consumed" : "followid.box.gap"))
                .orElse(t("followid.box.missing"));
        consumer.add(Hop.ofStation(station, StationName.of(station), caption), Link.NOT_TAKEN);
    }

    private Outcome outcome(
            Hop consumer, Hit input, List<String> missing, FollowView.Scope scope, List<Vertex> clients) {
        String stations = FollowText.names(missing.stream().map(StationName::of).toList());
        boolean isUsual = publishesMost(clients, missing, scope.received());
        long ackedMillis = input.dispositionMillis()
                .getOrDefault(consumer.group(), input.message().storedMillis());
        if (isUsual && ackedMillis > scope.startedMillis() - PUBLISH_DELAY_MILLIS) {
            return new Outcome(
                    Kind.WAITING,
                    t("followid.box.silent.yet"),
                    t("followid.end.silent.yet", consumer.label(), stations));
        }
        return new Outcome(
                isUsual ? Kind.DROPPED : Kind.ABSORBED,
                t("followid.box.dropped"),
                t("followid.end.dropped", consumer.label(), stations));
    }

    /// Whether the outputs have received at least half as many messages as the clients' inputs. A service that only
    /// publishes an occasional alert is not at fault if it sends nothing on.
    private boolean publishesMost(List<Vertex> clients, List<String> outputs, Map<String, Long> received) {
        long out = sum(outputs, received);
        return out > 0 && 2 * out >= sum(topology.inputs(clients), received);
    }

    private static long sum(Collection<String> stations, Map<String, Long> received) {
        return stations.stream()
                .mapToLong(station -> received.getOrDefault(station, 0L))
                .sum();
    }

    private Optional<Gap> gapIn(String station, Hit input) {
        return result.gaps().stream()
                .filter(gap -> gap.station().isEmpty() || gap.station().equals(station))
                .filter(gap -> FollowPath.isAfter(gap, input.message().storedMillis()))
                .findFirst();
    }
}
