package io.windlass.server.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code scripts/chaos neighbour}. Exit codes: 0 nothing was found, 1 something was, 2 no run. */
public final class NeighbourMain {
    private static final String USAGE = """
            usage: scripts/chaos neighbour [--heap MB] [--disk MB] [--seconds N]
            Floods each other system for 10 to N seconds (40) and fills the disk (512) of a node \
            (512), while payers move money.""";
    private static final int ANSWERS_PER_SECOND = 100;

    private NeighbourMain() {}

    public static void main(String[] arguments) throws IOException {
        Map<String, Long> usual = Map.of("--nodes", 1L, "--heap", 512L, "--disk", 512L, "--seconds", 40L);
        Map<String, Long> options = Invocation.read(arguments, usual, USAGE);
        Path mount = Files.createTempDirectory("windlass-neighbour-");
        Optional<Tmpfs> mounted = Tmpfs.tryOf(mount, options.get("--disk").intValue());
        if (mounted.isEmpty()) {
            System.err.println("cannot mount a tmpfs: run as root, or under unshare -rm");
            System.exit(2);
        }
        Books books;
        try (Tmpfs disk = mounted.orElseThrow()) {
            books = new Neighbour(
                            disk.mount(),
                            List.of("log.segment.bytes=16777216"),
                            options.get("--heap") + "m",
                            10 * ANSWERS_PER_SECOND,
                            options.get("--seconds").intValue() * ANSWERS_PER_SECOND)
                    .run(System.out::println);
        } finally {
            Files.delete(mount);
        }
        books.findings().forEach(System.err::println);
        System.out.printf(
                "lost=%d doubled=%d wrong=%d answers=%d%n",
                books.count(Finding.Kind.LOST),
                books.count(Finding.Kind.DOUBLED),
                books.count(Finding.Kind.WRONG),
                books.size());
        System.exit(books.findings().isEmpty() ? 0 : 1);
    }
}
