package io.windlass.server.manual;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders the Markdown of a page. Any thread. */
final class Markdown {
    /** The path below which a node serves the manual. */
    static final String ADDRESS = "/docs/";

    private static final String FILE_END = ".md";
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(context -> Markdown::setAddress)
            .build();

    private static final Pattern SESSION =
            Pattern.compile("(?s)<pre><code class=\"language-console\">(.*?)</code></pre>");

    /**
     * A command, which a backslash or an open quote continues on the next line; then its output.
     */
    private static final Pattern STEP =
            Pattern.compile("(?ms)^\\$ ((?:[^'\\\\\n]++|\\\\.|'[^']*+')*+)\n(.*?)(?=^\\$ |\\z)");

    private Markdown() {}

    /** The HTML of a page. A table can scroll, and a command is apart from its output. */
    static String html(String page) {
        String html = RENDERER.render(PARSER.parse(page))
                .replace("<table>", "<div class=\"scrolls\" tabindex=\"0\"><table>")
                .replace("</table>", "</table></div>");
        return SESSION.matcher(html).replaceAll(block -> Matcher.quoteReplacement(session(block)));
    }

    private static String session(MatchResult block) {
        StringBuilder html = new StringBuilder("<div class=\"session\">\n");
        for (MatchResult step : STEP.matcher(block.group(1)).results().toList()) {
            html.append("<pre class=\"command\"><code>" + step.group(1) + "</code></pre>\n");
            if (!step.group(2).isBlank()) {
                html.append("<pre class=\"output\"><samp>" + step.group(2) + "</samp></pre>\n");
            }
        }
        return html.append("</div>").toString();
    }

    /** Rewrites links between Markdown files to their URLs on the node. */
    private static void setAddress(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof Link link) {
            String to = link.getDestination();
            int end = to.indexOf(FILE_END);
            if (end > 0 && !to.contains("://")) {
                String name = to.substring(to.lastIndexOf('/', end) + 1, end);
                attributes.put("href", ADDRESS + name + to.substring(end + FILE_END.length()));
            }
        }
    }
}
