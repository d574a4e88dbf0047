package dev.stationmaster.desktop.follow;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.ResendText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.FollowView.Deliveries;
import dev.stationmaster.gateway.contract.FollowView.Hit;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;

/// What became of a followed ID at one hop.
///
/// @param caption a few words for the hop's box
/// @param clause a sentence without its full stop
public record Outcome(Kind kind, String caption, String clause) {
    /// The most important first.
    public enum Kind {
        FAILED("bad"),
        DUPLICATED("bad"),
        /// A service that usually publishes what it consumes has not.
        DROPPED("bad"),
        /// Removed or skipped before it was acknowledged.
        UNREAD("warn"),
        /// It waits for a group without a connected member.
        UNATTENDED("warn"),
        WAITING("accent"),
        /// The record does not say how it ended.
        UNKNOWN("faint"),
        /// A service that seldom publishes has not.
        ABSORBED("faint"),
        ACKNOWLEDGED("ok"),
        /// It precedes the group's start.
        NOT_OFFERED("faint");

        private final String tone;

        Kind(String tone) {
            this.tone = tone;
        }

        /// A color token of the console.
        public String tone() {
            return tone;
        }

        /// Whether the ID has failed or stopped here.
        boolean isConclusive() {
            return compareTo(WAITING) <= 0;
        }
    }

    /// @param consumer the name of the group's service
    static Outcome of(Hit hit, Delivery delivery, String consumer, boolean isUnattended) {
        String station = StationName.of(hit.station());
        String state = delivery.dispositionOrState();
        String caption = DispositionText.of(state);
        Deliveries deliveries = FollowText.deliveries(hit, delivery);
        if (FollowText.isDuplicate(hit, delivery)) {
            return new Outcome(
                    Kind.DUPLICATED,
                    t("followid.box.duplicate", deliveries.count()),
                    t("followid.end.duplicate", consumer, deliveries.count()));
        }
        String other = t("followid.end.other", consumer, station, caption);
        return switch (state) {
            case "dead", "dead-lettered", "dropped", "dead-letter-expired", "forwarded", "discarded" ->
                failure(hit, delivery, consumer);
            case "removed", "expired", "skipped" ->
                new Outcome(Kind.UNREAD, caption, t("followid.end.unread", consumer, station, caption));
            case "waiting", "saved" ->
                isUnattended
                        ? new Outcome(
                                Kind.UNATTENDED,
                                t("followid.box.unattended"),
                                t("followid.end.unattended", consumer, station))
                        : new Outcome(Kind.WAITING, caption, t("followid.end.waiting", consumer, station));
            case "inflight" -> new Outcome(Kind.WAITING, caption, t("followid.end.inflight", consumer, station));
            case "acknowledged", "resent" -> new Outcome(Kind.ACKNOWLEDGED, caption, other);
            case "before-start" -> new Outcome(Kind.NOT_OFFERED, caption, other);
            default -> new Outcome(Kind.UNKNOWN, caption, other);
        };
    }

    private static Outcome failure(Hit hit, Delivery delivery, String consumer) {
        Deliveries deliveries = FollowText.deliveries(hit, delivery);
        String how = deliveries.rejected() > 0 ? "rejected" : deliveries.count() > 0 ? "silent" : "failed";
        String state = delivery.dispositionOrState();
        String clause = t(
                "followid.end.failed",
                FollowText.withReason(t("followid.failure." + how, consumer, deliveries.count()), hit),
                t("followid.fate." + state, StationName.of(hit.station())));
        return new Outcome(
                Kind.FAILED,
                t("followid.box." + how),
                FollowText.lastResend(hit, delivery)
                        .map(attempt -> t("followid.end.resent", clause, ResendText.attempt(attempt)))
                        .orElse(clause));
    }
}
