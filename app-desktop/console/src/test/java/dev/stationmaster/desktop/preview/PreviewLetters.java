package dev.stationmaster.desktop.preview;

import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.DeadLettersView.Cause;
import dev.stationmaster.gateway.contract.DeadLettersView.DeadLetter;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MessagesView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Seventeen invented dead letters of three causes.
final class PreviewLetters {
    private final List<DeadLetter> letters = new ArrayList<>();
    private final List<DeadLetter> dropped = new ArrayList<>();

    PreviewLetters() {
        for (long i = 1; i <= 12; i++) {
            String producer = i % 4 == 3 ? "import" : "checkout";
            add(
                    i,
                    "orders",
                    (int) (1 + i % 3),
                    12_410 - 7 * i,
                    "",
                    "amount must be number, found text",
                    producer,
                    i * 7);
        }
        for (long i = 13; i <= 15; i++) {
            add(i, "orders", 2, 11_900 - i, "billing", "", "checkout", 290 + i);
        }
        for (long i = 16; i <= 17; i++) {
            add(i, "payments", 1, 4_020 - i, "ledger", "unknown currency", "gateway", 1300 + i);
        }
    }

    private void add(
            long id,
            String station,
            int partition,
            long sequence,
            String group,
            String reason,
            String producer,
            long secondsAgo) {
        String body = "{\"id\":" + (88_200 + id) + ",\"amount\":\"" + (100 + id)
                + ".00\",\"currency\":\"EUR\",\"region\":\"eu\",\"trace\":\"7f3a" + id + "\"}";
        boolean isSchema = group.isEmpty();
        boolean isResent = id == 13;
        long at = PreviewLink.NOW - secondsAgo * 1000;
        letters.add(new DeadLetter(
                id,
                station,
                partition,
                sequence,
                isSchema ? List.of() : List.of(group),
                isSchema ? "schema" : "poison",
                reason,
                isSchema ? null : 10,
                producer,
                body.length(),
                Map.of("region", "eu", "dead-letter-from", "orders/2/9114"),
                Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8)),
                at - 30_000,
                at,
                at + 86_400_000L * 3,
                isResent ? 1 : 0,
                isResent ? at : null,
                id == 14 ? 3 : 1));
    }

    /// One more of the first cause.
    void arrive() {
        long id = letters.size() + dropped.size() + 1;
        add(id, "orders", 1, 12_500 + id, "", "amount must be number, found text", "checkout", 0);
    }

    private List<DeadLetter> of(LetterSelection which) {
        List<Long> ids = which.ids() == null ? List.of() : which.ids();
        String station = which.station() == null ? "" : which.station();
        String text = which.text() == null ? "" : which.text();
        return letters.stream()
                .filter(letter -> ids.isEmpty() || ids.contains(letter.id()))
                .filter(letter -> station.isEmpty() || station.equals(letter.station()))
                .filter(letter -> which.cause() == null || letter.reason().equals(which.cause()))
                .filter(letter -> letter.reason().contains(text))
                .filter(letter -> which.maxId() == null || letter.id() <= which.maxId())
                .toList();
    }

    List<Long> resentIds(LetterSelection which) {
        return of(which).stream()
                .filter(letter -> letter.resent() > 0)
                .map(DeadLetter::id)
                .toList();
    }

    List<Long> ids(LetterSelection which) {
        return of(which).stream().map(DeadLetter::id).toList();
    }

    DeadLettersView page(LetterSelection which, int limit) {
        List<DeadLetter> found = of(which);
        Map<List<String>, List<DeadLetter>> byCause = new TreeMap<>(Comparator.comparing(List::toString));
        of(LetterSelection.ofStation(which.station() == null ? "" : which.station()))
                .forEach(letter -> byCause.computeIfAbsent(
                                List.of(letter.station(), letter.reason()), key -> new ArrayList<>())
                        .add(letter));
        List<Cause> causes = byCause.values().stream()
                .map(this::cause)
                .sorted(Comparator.comparingLong(Cause::count).reversed())
                .collect(Collectors.toList());
        return new DeadLettersView(
                found.stream().limit(limit).toList(),
                which.cause() == null ? causes : List.of(),
                found.size(),
                found.size() > limit ? "more" : null,
                72);
    }

    private Cause cause(List<DeadLetter> alike) {
        DeadLetter newest = alike.getFirst();
        return Cause.builder()
                .station(newest.station())
                .cause(newest.reason())
                .count(alike.size())
                .newest(newest.id())
                .groups(newest.groups())
                .deliveries(newest.deliveries())
                .lastMillis(newest.lastMillis())
                .maxId(letters.getLast().id())
                .timeline(timeline(alike))
                .build();
    }

    private static DeadLettersView.CauseTimeline timeline(List<DeadLetter> alike) {
        long step = 30_000;
        List<Long> counts = IntStream.rangeClosed(-47, 0)
                .mapToObj(ago -> alike.stream()
                        .filter(letter -> letter.lastMillis() / step == PreviewLink.NOW / step + ago)
                        .count())
                .toList();
        return new DeadLettersView.CauseTimeline(PreviewLink.NOW, step, counts);
    }

    DeadLettersView.Whole whole(long id) {
        DeadLetter letter = of(LetterSelection.ofIds(List.of(id))).getFirst();
        return new DeadLettersView.Whole(
                letter,
                List.of(new MessagesView.Header("region", "eu")),
                letter.groups().stream()
                        .map(group ->
                                new DeadLettersView.Delivery(group, letter.firstMillis(), "billing-2::root", "expired"))
                        .toList(),
                null);
    }

    int drop(LetterSelection which) {
        List<DeadLetter> gone = of(which);
        dropped.addAll(gone);
        letters.removeAll(gone);
        return gone.size();
    }

    void giveBack() {
        letters.addAll(dropped);
        letters.sort(Comparator.comparingLong(DeadLetter::id));
        dropped.clear();
    }
}
