package io.windlass.server.manual;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A heading with the text up to the next one; as a document, an entry of the search index.
 *
 * @param level 1 for the title of the page
 * @param id the heading's anchor
 * @param heading HTML
 * @param body HTML
 */
record Section(Contents.Page page, int level, String id, String heading, String body) implements Document {
    private static final Pattern SECTION =
            Pattern.compile("(?s)<h(\\d) id=\"(.*?)\">(.*?)</h\\1>(.*?)(?=<h\\d id=|\\z)");

    /** The sections of a rendered page. */
    static List<Section> of(Contents.Page page, String html) {
        return SECTION.matcher(html)
                .results()
                .map(found -> new Section(
                        page, Integer.parseInt(found.group(1)), found.group(2), found.group(3), found.group(4)))
                .toList();
    }

    @Override
    public void write(DocumentWriter out) {
        out.text("address", Markdown.ADDRESS + page.name() + (level == 1 ? "" : "#" + id));
        out.text("page", page.title());
        out.text("heading", level == 1 ? "" : text(heading));
        out.text("text", text(body));
    }

    private static String text(String html) {
        String bare = html.replace("</tr>", " · ").replaceAll("(?s)<thead>.*?</thead>|<[^>]*>", "");
        return unescaped(bare.replaceAll("\\s+", " ").strip());
    }

    /** The text that the renderer has escaped. */
    static String unescaped(String html) {
        return html.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&amp;", "&");
    }
}
