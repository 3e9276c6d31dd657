package io.windlass.server.chaos.year;

import io.windlass.edge.disk.Directories;
import io.windlass.server.chaos.Finding;
import io.windlass.server.chaos.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** {@code scripts/chaos year}. Exit codes: 0 nothing was found, 1 something was, 2 no run. */
public final class YearMain {
    private static final String USAGE =
            "usage: scripts/chaos year [--customers 2..72] [--stride 4..14] [--days 1..365] [--seed S]";
    private static final int CUSTOMERS_MAX = 72;

    /** With a shorter stride, the present customers would not fit into one batch. */
    private static final int STRIDE_MIN = 4;

    private YearMain() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        YearCampaign.Size size = size(arguments);
        Path directory = Files.createTempDirectory("windlass-year-");
        System.err.println("seed " + size.seed() + "; a failure leaves the data and logs in " + directory);
        Instant start = Instant.now();
        Findings findings = YearCampaign.run(
                directory,
                size,
                line -> System.out.printf(
                        "%4d s  %s%n", Duration.between(start, Instant.now()).toSeconds(), line));
        System.out.printf(
                "days=%d lost=%d doubled=%d wrong=%d seed=%d%n",
                size.days(),
                findings.count(Finding.Kind.LOST),
                findings.count(Finding.Kind.DOUBLED),
                findings.count(Finding.Kind.WRONG),
                size.seed());
        if (!findings.all().isEmpty()) {
            System.exit(1);
        }
        Directories.delete(directory);
        System.exit(0);
    }

    private static YearCampaign.Size size(String[] arguments) {
        Map<String, Long> usual =
                Map.of("--nodes", 1L, "--days", (long) BusinessDay.YEAR, "--stride", 14L, "--customers", 72L);
        Map<String, Long> options = Invocation.read(arguments, usual, USAGE);
        return new YearCampaign.Size(
                within(options.get("--days"), 1, BusinessDay.YEAR),
                within(options.get("--stride"), STRIDE_MIN, BusinessDay.STRIDE_MAX),
                within(options.get("--customers"), 2, CUSTOMERS_MAX),
                options.get("--seed"));
    }

    private static int within(long value, int min, int max) {
        if (value < min || value > max) {
            System.err.println(USAGE);
            System.exit(2);
        }
        return (int) value;
    }
}
