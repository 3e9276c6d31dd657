package io.windlass.server.walls;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The style rules that look at several files together. */
final class PackageStyle {
    private static final int FILES_MAX = 60;

    private PackageStyle() {}

    static List<Style> rules() {
        return List.of(
                new Style(
                        "at most " + FILES_MAX + " files a package",
                        "sub-packages by subject",
                        PackageStyle::fullPackages),
                new Style(
                        "a name means one type in each system, and one outside the systems",
                        "a name that tells the two apart",
                        PackageStyle::repeatedNames));
    }

    private static Stream<String> fullPackages(List<Source> sources) {
        Map<Path, Long> files = sources.stream()
                .collect(Collectors.groupingBy(source -> source.path().getParent(), Collectors.counting()));
        return files.entrySet().stream()
                .filter(one -> one.getValue() > FILES_MAX)
                .map(one -> one.getKey().toString());
    }

    private static Stream<String> repeatedNames(List<Source> sources) {
        Set<String> names = new HashSet<>();
        List<String> places = new ArrayList<>();
        for (Source source : sources) {
            boolean isType = source.isMain() && !source.path().endsWith("package-info.java");
            if (isType && !names.add(Systems.of(source) + " " + source.path().getFileName())) {
                places.add(source.path().toString());
            }
        }
        return places.stream();
    }
}
