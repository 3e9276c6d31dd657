package io.windlass.server.demo;

import io.windlass.server.imports.ImportedTransfer;
import java.io.BufferedWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Generates a town's transfers from a seed. A bank pays salaries, people pay shops and each other,
 * and families share a partition. Some people overspend, some lines are duplicates, and some ids
 * are reused with another amount.
 */
final class Sample {
    private static final Instant BEGIN = Instant.parse("2026-01-01T06:00:00Z");
    private static final String BANK = "bank";
    private static final int RECENT = 1_000;
    private static final int LINES_PER_SALARY = 12;

    private final Random random;
    private final int people;
    private final int shops;
    private final int families;
    private final List<ImportedTransfer> recent = new ArrayList<>();
    private Instant time = BEGIN;
    private long number;

    /** Creates a town whose size suits {@code lines} lines. */
    Sample(long seed, int lines) {
        random = new Random(seed);
        people = Math.max(3, Math.min(2_000, lines / 50));
        shops = Math.max(2, Math.min(200, lines / 500));
        families = Math.max(1, Math.min(250, lines / 400));
    }

    /** Writes a heading and {@code lines} lines. */
    static void write(Path file, long seed, int lines) throws IOException {
        Sample sample = new Sample(seed, lines);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("from,to,amount,currency,id,time\n");
            for (int i = 0; i < lines; i++) {
                out.write(text(sample.next()) + "," + sample.time + "\n");
            }
        }
    }

    /** The next line. */
    ImportedTransfer next() {
        number++;
        time = time.plusSeconds(1 + random.nextInt(60));
        ImportedTransfer line = isPayday() ? salary() : everyday();
        if (recent.size() < RECENT) {
            recent.add(line);
        } else {
            recent.set(random.nextInt(RECENT), line);
        }
        return line;
    }

    /** Each month begins with everyone's salary. */
    private boolean isPayday() {
        return (number - 1) % ((long) people * LINES_PER_SALARY) < people;
    }

    private ImportedTransfer salary() {
        return fresh(BANK, person((int) ((number - 1) % people)), 150_000 + random.nextInt(250_000));
    }

    private ImportedTransfer everyday() {
        int dice = random.nextInt(100);
        if (dice < 70) {
            return fresh(anyone(), shop(), 100 + random.nextInt(15_000));
        }
        if (dice < 78) {
            return fresh(anyone(), anyone(), 500 + random.nextInt(10_000));
        }
        if (dice < 82) {
            return fresh(BANK, family("mother"), 50_000 + random.nextInt(200_000));
        }
        if (dice < 87) {
            String name = "family" + random.nextInt(families);
            return fresh(name + ":mother", name + ":child", 500 + random.nextInt(5_000));
        }
        if (dice < 91) {
            return fresh(shop(), BANK, 1_000 + random.nextInt(20_000));
        }
        if (dice < 95) {
            return fresh(anyone(), shop(), 100_000_000 + random.nextInt(1_000_000));
        }
        ImportedTransfer earlier = recent.get(random.nextInt(recent.size()));
        return dice < 98 ? earlier : changed(earlier);
    }

    private ImportedTransfer fresh(String from, String to, int cents) {
        String id = "demo-" + number;
        return from.equals(to) ? fresh(BANK, to, cents) : payment(from, to, cents, id);
    }

    /** Reuses the id of {@code line} with another amount, which the node refuses. */
    private ImportedTransfer changed(ImportedTransfer line) {
        return payment(line.from(), line.to(), 1 + random.nextInt(99), line.reference());
    }

    private String anyone() {
        return person(random.nextInt(people));
    }

    private String shop() {
        return "shop" + random.nextInt(shops);
    }

    private String family(String who) {
        return "family" + random.nextInt(families) + ":" + who;
    }

    private static String person(int index) {
        return "person" + index;
    }

    private ImportedTransfer payment(String from, String to, int cents, String id) {
        return new ImportedTransfer(
                number, LocalDate.EPOCH, id, "", from, to, BigDecimal.valueOf(cents, 2), "USD", "", Optional.empty());
    }

    private static String text(ImportedTransfer line) {
        return String.join(
                ",", line.from(), line.to(), line.amount().toPlainString(), line.currency(), line.reference());
    }
}
