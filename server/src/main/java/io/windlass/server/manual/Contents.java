package io.windlass.server.manual;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The pages of the manual in their groups, as {@code index.md} lists them. Immutable. */
final class Contents {
    private static final Page INDEX = new Page("index", "Manual", "");
    private static final String GROUP = "## ";
    private static final Pattern ROW = Pattern.compile("\\| \\[(.+?)]\\((?:[^)]*/)?([a-z-]+)\\.md");

    private final List<Page> pages = new ArrayList<>();

    /** A page; {@code name} is that of its file, without the extension. */
    record Page(String name, String title, String group) {
        private String link(String attributes) {
            return "<a href=\"" + Markdown.ADDRESS + name + "\"" + attributes + ">" + title + "</a>";
        }
    }

    /** Reads a group from each heading of the second level, and a page from each row below it. */
    Contents(String index) {
        String group = "";
        for (String line : index.lines().toList()) {
            Matcher row = ROW.matcher(line);
            if (line.startsWith(GROUP)) {
                group = line.substring(GROUP.length());
            } else if (row.lookingAt()) {
                pages.add(new Page(row.group(2), row.group(1), group));
            }
        }
    }

    /** All pages but the index, in reading order. */
    List<Page> pages() {
        return List.copyOf(pages);
    }

    Optional<Page> find(String name) {
        return name.equals(INDEX.name())
                ? Optional.of(INDEX)
                : pages.stream().filter(page -> page.name().equals(name)).findFirst();
    }

    /** The menu as HTML. Only the group of the current page is open; on the index, the first. */
    String menu(Page current) {
        Map<String, List<Page>> groups =
                pages.stream().collect(Collectors.groupingBy(Page::group, LinkedHashMap::new, Collectors.toList()));
        String open = (current.equals(INDEX) ? pages.get(0) : current).group();
        StringBuilder html = new StringBuilder();
        groups.forEach((group, members) -> {
            html.append(group.equals(open) ? "<details open>" : "<details>");
            html.append("<summary>").append(group).append("</summary>\n");
            for (Page page : members) {
                html.append(page.link(page.equals(current) ? " aria-current=\"page\"" : ""));
            }
            html.append("</details>\n");
        });
        return html.toString();
    }

    /** The links to the previous and the next page, as HTML. */
    String neighbours(Page current) {
        int at = pages.indexOf(current);
        return (at > 0 ? pages.get(at - 1).link(" rel=\"prev\"") : "")
                + (at + 1 < pages.size() ? pages.get(at + 1).link(" rel=\"next\"") : "");
    }
}
