package dev.stationmaster.desktop.manual;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/// One parsed Markdown page.
public record ManualPage(Path file, Node document) {
    /// Tests run in their module's directory.
    static final Path ROOT = Checkout.root();

    private static final Pattern IMAGE_TAG = Pattern.compile("<img src=\"([^\"]+)\"");

    /// The README first, then the changelog and the pages in `docs`.
    public static List<ManualPage> all() throws IOException {
        try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"), 2)) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md"), ROOT.resolve("CHANGELOG.md")),
                            pages.filter(file -> file.toString().endsWith(".md"))
                                    .sorted())
                    .map(ManualPage::read)
                    .toList();
        }
    }

    /// The first code block of a page in `docs` that contains the text.
    public static String codeBlock(String page, String text) {
        return read(ROOT.resolve("docs").resolve(page)).codeBlocks().stream()
                .map(FencedCodeBlock::getLiteral)
                .filter(code -> code.contains(text))
                .findFirst()
                .orElseThrow();
    }

    static ManualPage read(Path file) {
        try {
            return new ManualPage(file, Parser.builder().build().parse(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String name() {
        return file.getFileName().toString();
    }

    public List<FencedCodeBlock> codeBlocks() {
        return nodes(FencedCodeBlock.class).toList();
    }

    Stream<String> inlineCode() {
        return nodes(Code.class).map(Code::getLiteral);
    }

    /// The targets of links and images, without those that leave the repository.
    Stream<String> localLinks() {
        return Stream.of(
                        nodes(Link.class).map(Link::getDestination),
                        nodes(Image.class).map(Image::getDestination),
                        nodes(HtmlBlock.class)
                                .flatMap(html ->
                                        IMAGE_TAG.matcher(html.getLiteral()).results())
                                .map(match -> match.group(1)))
                .flatMap(targets -> targets)
                .filter(target -> !target.contains("://"));
    }

    /// The anchors that GitHub gives the headings.
    List<String> anchors() {
        TextContentRenderer plain = TextContentRenderer.builder().build();
        return nodes(Heading.class)
                .map(heading -> plain.render(heading).strip().toLowerCase(Locale.ROOT))
                .map(text -> text.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }

    private <T extends Node> Stream<T> nodes(Class<T> type) {
        List<Node> nodes = new ArrayList<>();
        collect(document, nodes);
        return nodes.stream().filter(type::isInstance).map(type::cast);
    }

    private static void collect(Node parent, List<Node> nodes) {
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            nodes.add(child);
            collect(child, nodes);
        }
    }

    @Override
    public String toString() {
        return ROOT.relativize(file).toString();
    }
}
