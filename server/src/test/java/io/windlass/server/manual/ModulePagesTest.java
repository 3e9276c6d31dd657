package io.windlass.server.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ModulePagesTest {
    /** A table of packages: the parent package in its header, then its rows. */
    private static final Pattern TABLE = Pattern.compile("\\| package in `(.+?)`.*\n((?:\\|.*\n)+)");

    private static final Pattern NAME = Pattern.compile("`(.+?)`");

    @ParameterizedTest
    @MethodSource("io.windlass.server.manual.ModulePages#all")
    void everyModuleHasAReadmeThatTheDesignLinks(Path page) throws IOException {
        assertTrue(Files.exists(page), page + " is missing");
        String link = "(" + ModulePages.DESIGN.getParent().relativize(page) + ")";
        assertTrue(Files.readString(ModulePages.DESIGN).contains(link), "the design page lacks the link " + link);
    }

    @ParameterizedTest
    @MethodSource("pagesOfTheProduct")
    void aReadmeListsThePackagesOfItsModule(Path page) throws IOException {
        Set<String> existing = packagesWithTypes(page.resolveSibling("src/main/java"));
        Set<String> listed = new TreeSet<>();
        for (MatchResult table : TABLE.matcher(Files.readString(page)).results().toList()) {
            String parent = table.group(1);
            existing.remove(parent);
            table.group(2)
                    .lines()
                    .map(row -> row.substring(0, row.indexOf('|', 1)))
                    .flatMap(firstCell -> NAME.matcher(firstCell).results())
                    .forEach(name -> listed.add(parent + "." + name.group(1)));
        }
        assertEquals(existing, listed, "the packages in " + page);
    }

    /** The README of {@code perf} is a guide to measuring, and lists no packages. */
    static Stream<Path> pagesOfTheProduct() throws IOException {
        return ModulePages.all().stream().filter(page -> !page.endsWith("perf/README.md"));
    }

    private static Set<String> packagesWithTypes(Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                    .map(file -> sources.relativize(file.getParent()).toString().replace('/', '.'))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
