package dev.stationmaster.desktop.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/// A parsed page of the manual.
record HelpPage(HelpLink link, Node document) {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final TextContentRenderer PLAIN = TextContentRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .build();

    /// Empty if the installation lacks the page.
    static Optional<HelpPage> read(HelpLink link) {
        return resource(link).map(url -> {
            try (InputStream in = url.openStream()) {
                return new HelpPage(link, PARSER.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        });
    }

    /// Empty for a file of the repository that is not part of the manual.
    static Optional<URL> resource(HelpLink link) {
        return Optional.ofNullable(HelpPage.class.getResource("manual/" + link.path()));
    }

    String title() {
        return children(document)
                .filter(Heading.class::isInstance)
                .map(HelpPage::text)
                .findFirst()
                .orElse(link.path());
    }

    /// The anchor that GitHub gives a heading.
    static String anchor(Heading heading) {
        return text(heading)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    /// Without markup.
    static String text(Node node) {
        return PLAIN.render(node).strip();
    }

    static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }
}
