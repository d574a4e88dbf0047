package dev.stationmaster.desktop.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/// The sections of all pages that can be reached from the manual's contents, for searching. Immutable.
public final class ManualIndex {
    static final ManualIndex EMPTY = new ManualIndex(List.of());

    /// @param title of the page and the section
    /// @param text the title and the body, in lower case
    record Passage(HelpLink link, String title, String text) {}

    private final List<Passage> passages;

    private ManualIndex(List<Passage> passages) {
        this.passages = List.copyOf(passages);
    }

    /// Parses the whole manual; not for the FX thread.
    public static ManualIndex read() {
        List<HelpLink> pages = new ArrayList<>(List.of(HelpLink.CONTENTS));
        List<Passage> passages = new ArrayList<>();
        for (int i = 0; i < pages.size(); i++) {
            HelpPage.read(pages.get(i)).ifPresent(page -> {
                passages.addAll(passages(page));
                pages.addAll(
                        linkedPages(page).filter(link -> !pages.contains(link)).toList());
            });
        }
        return new ManualIndex(passages);
    }

    /// The sections that contain every word: first those with the words in their title, then in the manual's order.
    List<Passage> search(String query) {
        if (query.isBlank()) {
            return List.of();
        }
        List<String> words = words(query);
        return passages.stream()
                .filter(passage -> words.stream().allMatch(passage.text()::contains))
                .sorted(Comparator.comparingLong(passage -> -words.stream()
                        .filter(passage.title().toLowerCase(Locale.ROOT)::contains)
                        .count()))
                .toList();
    }

    static List<String> words(String query) {
        return List.of(query.strip().toLowerCase(Locale.ROOT).split("\\s+"));
    }

    private static List<Passage> passages(HelpPage page) {
        return HelpPage.children(page.document())
                .filter(Heading.class::isInstance)
                .map(heading -> passage(page, (Heading) heading))
                .toList();
    }

    private static Passage passage(HelpPage page, Heading heading) {
        String title = heading.getLevel() == 1 ? HelpPage.text(heading) : page.title() + " › " + HelpPage.text(heading);
        StringBuilder text = new StringBuilder(title);
        for (Node block = heading.getNext(); block != null && !(block instanceof Heading); block = block.getNext()) {
            text.append(' ').append(HelpPage.text(block));
        }
        return new Passage(
                new HelpLink(page.link().path(), HelpPage.anchor(heading)),
                title,
                text.toString().toLowerCase(Locale.ROOT));
    }

    private static Stream<HelpLink> linkedPages(HelpPage page) {
        return destinations(page.document())
                .filter(destination -> !destination.contains(":"))
                .map(destination -> page.link().resolve(destination).path())
                .filter(path -> path.endsWith(".md"))
                .distinct()
                .map(path -> new HelpLink(path, ""));
    }

    private static Stream<String> destinations(Node node) {
        return node instanceof Link link
                ? Stream.of(link.getDestination())
                : HelpPage.children(node).flatMap(ManualIndex::destinations);
    }
}
