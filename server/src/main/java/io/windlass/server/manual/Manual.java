package io.windlass.server.manual;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.pages.Asset;
import io.windlass.edge.http.pages.Resources;
import io.windlass.edge.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of the manual, each made when it is first asked for. Any thread. */
public final class Manual {
    private static final String SEARCH_INDEX = "search.json";
    private static final Pattern PICTURE = Pattern.compile("[a-z-]+\\.png");
    private static final Contents CONTENTS = new Contents(read("index.md").toString());
    private static final Map<String, Asset> FILES = new ConcurrentHashMap<>();

    private Manual() {}

    /**
     * A page as HTML, a picture, or the index of the search; the page {@code index} is the table of
     * contents. Empty if the manual has no such file.
     */
    public static Optional<Asset> file(String name) {
        if (name.equals(SEARCH_INDEX)) {
            return cached(name, MediaTypes.JSON, Manual::searchIndex);
        }
        if (PICTURE.matcher(name).matches() && Manual.class.getResource(resource(name)) != null) {
            return cached(name, "image/png", () -> read(name));
        }
        return CONTENTS.find(name).flatMap(page -> cached(name, MediaTypes.HTML, () -> html(page)));
    }

    private static Optional<Asset> cached(String name, CharSequence type, Supplier<Buffer> content) {
        return Optional.of(FILES.computeIfAbsent(name, key -> new Asset(type.toString(), content.get())));
    }

    private static Buffer html(Contents.Page page) {
        String body = body(page);
        return Buffer.buffer(read("page.html")
                .toString()
                .replace("{title}", page.title())
                .replace("{group}", page.group())
                .replace("{menu}", CONTENTS.menu(page))
                .replace("{neighbours}", CONTENTS.neighbours(page))
                .replace("{outline}", outline(Section.of(page, body)))
                .replace("{body}", body));
    }

    /** The links to the sections of a page; none if it has fewer than two. */
    private static String outline(List<Section> sections) {
        List<Section> listed =
                sections.stream().filter(section -> section.level() == 2).toList();
        if (listed.size() < 2) {
            return "";
        }
        return listed.stream()
                .map(section -> "<a href=\"#" + section.id() + "\">" + section.heading() + "</a>")
                .collect(Collectors.joining(
                        "\n",
                        "<nav class=\"outline\" aria-label=\"On this page\">"
                                + "<details><summary>On this page</summary>\n",
                        "\n</details></nav>"));
    }

    private static Buffer searchIndex() {
        List<Section> sections = new ArrayList<>();
        CONTENTS.pages().forEach(page -> sections.addAll(Section.of(page, body(page))));
        return JsonWriter.write(out -> out.list("sections", sections));
    }

    private static String body(Contents.Page page) {
        return Markdown.html(read(page.name() + ".md").toString());
    }

    private static String resource(String file) {
        return "/manual/" + file;
    }

    private static Buffer read(String file) {
        return Buffer.buffer(Resources.read(resource(file)));
    }
}
