package io.windlass.edge.locations;

import io.windlass.base.wire.Id128;
import io.windlass.edge.disk.LossMarks;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.spi.locations.Trails;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The files of all days. Used by one thread at a time. */
final class TrailFiles implements Closeable {
    static final String TRAIL = ".trail";
    private static final String INDEX = ".index";

    /** Also deduplicates, because the same step may arrive from two nodes. */
    static final Comparator<Trails.Location> OLDEST_FIRST =
            Comparator.comparingLong(Trails.Location::timeNanos).thenComparingLong(Trails.Location::place);

    /** The number of days for which an offline device may buffer steps. */
    private static final int LATE_DAYS = 7;

    /** Steps that arrived within this time before the last write may have been lost. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Path directory;
    private final int days;
    private final Map<Id128, Long> lastRecords = new HashMap<>();
    private LocalDate today;
    private Optional<DayFile> open = Optional.empty();

    /**
     * Opens the files in {@code directory} lazily.
     *
     * @param days the retention period
     */
    TrailFiles(Path directory, int days) {
        this.directory = directory;
        this.days = days;
        this.today = LocalDate.MIN;
    }

    /** Appends {@code steps} to today's file. */
    void add(Map<Id128, List<Trails.Location>> steps, long nowNanos) throws IOException {
        DayFile file = today(nowNanos);
        for (Map.Entry<Id128, List<Trails.Location>> entry : steps.entrySet()) {
            Id128 thing = entry.getKey();
            long previous = lastRecords.getOrDefault(thing, DayFile.NONE);
            lastRecords.put(thing, file.add(thing, previous, entry.getValue()));
        }
    }

    /** Returns up to {@code countMax} steps of {@code thing} in a time range, oldest first. */
    List<Trails.Location> read(Id128 thing, long fromNanos, long toNanos, int countMax) throws IOException {
        TreeSet<Trails.Location> oldest = new TreeSet<>(OLDEST_FIRST);
        // Steps arrive late but never early, so a day's steps are in its file or a later one.
        for (LocalDate day : daysFrom(day(fromNanos))) {
            if (oldest.size() == countMax
                    && day.isAfter(day(oldest.last().timeNanos()).plusDays(LATE_DAYS))) {
                break;
            }
            visit(
                    day,
                    thing,
                    (file, last) -> file.read(last, step -> {
                        if (step.timeNanos() >= fromNanos && step.timeNanos() < toNanos) {
                            oldest.add(step);
                        }
                        if (oldest.size() > countMax) {
                            oldest.pollLast();
                        }
                    }));
        }
        return List.copyOf(oldest);
    }

    /**
     * Reads the steps of all subjects since {@code sinceNanos}, in arrival order.
     *
     * @return the cursor for the next call
     */
    TrailPlace follow(TrailPlace from, long sinceNanos, int countMax, BiConsumer<Id128, Trails.Location> reader)
            throws IOException {
        LocalDate first = LocalDate.ofEpochDay(from.day());
        LocalDate since = day(sinceNanos);
        List<LocalDate> all = daysFrom(first.isBefore(since) ? since : first);
        if (all.isEmpty()) {
            return TrailPlace.END;
        }
        LocalDate day = all.get(0);
        long at = day.equals(first) ? from.at() : DayFile.NONE;
        BiConsumer<Id128, Trails.Location> wanted = (thing, step) -> {
            if (step.timeNanos() >= sinceNanos) {
                reader.accept(thing, step);
            }
        };
        long next;
        if (open.isPresent() && day.equals(today)) {
            next = open.get().follow(at, countMax, wanted);
        } else {
            if (!Files.exists(file(day, INDEX))) {
                index(day);
            }
            try (DayFile file = DayFile.open(file(day, TRAIL))) {
                next = file.follow(at, countMax, wanted);
            }
        }
        if (next != DayFile.NONE) {
            return new TrailPlace((int) day.toEpochDay(), next);
        }
        return all.size() > 1 ? new TrailPlace((int) all.get(1).toEpochDay(), DayFile.NONE) : TrailPlace.END;
    }

    /** The time since which steps may be missing because this node did not run. */
    long missingSince(long nowNanos) throws IOException {
        long first = nowNanos - TimeUnit.DAYS.toNanos(days);
        List<String> names = names(directory);
        if (names.isEmpty()) {
            return first;
        }
        Path newest = directory.resolve(names.get(names.size() - 1));
        long written = Files.getLastModifiedTime(newest).to(TimeUnit.NANOSECONDS);
        return Math.max(first, written - LOST_NANOS);
    }

    /** Deletes the steps of {@code thing} up to {@code untilNanos}. */
    void erase(Id128 thing, long untilNanos) throws IOException {
        for (LocalDate day : daysFrom(LocalDate.MIN)) {
            visit(day, thing, (file, last) -> file.erase(last, untilNanos));
        }
    }

    @Override
    public void close() throws IOException {
        if (open.isPresent()) {
            open.get().close();
        }
    }

    private interface Visitor {
        void visit(DayFile file, long last) throws IOException;
    }

    private void visit(LocalDate day, Id128 thing, Visitor visitor) throws IOException {
        if (open.isPresent() && day.equals(today)) {
            visitor.visit(open.get(), lastRecords.getOrDefault(thing, DayFile.NONE));
            return;
        }
        if (!Files.exists(file(day, INDEX))) {
            index(day);
        }
        long last = DayIndex.find(file(day, INDEX), thing);
        if (last != DayFile.NONE) {
            try (DayFile file = DayFile.open(file(day, TRAIL))) {
                visitor.visit(file, last);
            }
        }
    }

    /** Rebuilds a day's missing index, for example after a crash. */
    private void index(LocalDate day) throws IOException {
        DayIndex.write(file(day, INDEX), DayScans.recover(file(day, TRAIL)));
    }

    /** Drops the damaged records of a file, if it is one of these. */
    void salvage(Path damaged) throws IOException {
        LocalDate day = dayOf(damaged);
        if (file(day, TRAIL).endsWith(damaged)) {
            if (day.equals(today)) {
                close();
                open = Optional.empty();
            }
            Files.deleteIfExists(file(day, INDEX));
            index(day);
        }
    }

    /** The mark of a day that has lost steps, and the range of their times. */
    record Loss(Path mark, long fromNanos, long toNanos) {
        void forget() throws IOException {
            Files.deleteIfExists(mark);
        }
    }

    /** One of the losses. Its range begins with the oldest step that is left, since steps may arrive late. */
    Optional<Loss> loss() throws IOException {
        Optional<Path> mark = LossMarks.in(directory).stream().findFirst();
        if (mark.isEmpty()) {
            return Optional.empty();
        }
        LocalDate day = dayOf(mark.get());
        long[] oldest = {TimeUnit.DAYS.toNanos(day.toEpochDay())};
        try (DayFile file = DayFile.open(file(day, TRAIL))) {
            file.follow(
                    DayFile.NONE,
                    Integer.MAX_VALUE,
                    (thing, step) -> oldest[0] = Math.min(oldest[0], step.timeNanos()));
        }
        return Optional.of(new Loss(mark.get(), oldest[0], TimeUnit.DAYS.toNanos(day.toEpochDay() + 1)));
    }

    private static LocalDate dayOf(Path file) {
        String name = file.getFileName().toString();
        return LocalDate.parse(name.substring(0, name.indexOf('.')));
    }

    private DayFile today(long nowNanos) throws IOException {
        LocalDate now = day(nowNanos);
        if (open.isPresent() && now.equals(today)) {
            return open.get();
        }
        if (open.isPresent()) {
            DayIndex.write(file(today, INDEX), lastRecords);
            open.get().close();
            open = Optional.empty();
        }
        Files.createDirectories(directory);
        Files.deleteIfExists(file(now, INDEX));
        lastRecords.clear();
        lastRecords.putAll(DayScans.recover(file(now, TRAIL)));
        DayFile file = DayFile.open(file(now, TRAIL));
        today = now;
        open = Optional.of(file);
        return file;
    }

    /** Deletes the files that are older than the retention period. */
    void expire(long nowNanos) throws IOException {
        LocalDate first = day(nowNanos).minusDays(days);
        for (LocalDate day : daysFrom(LocalDate.MIN)) {
            if (day.isBefore(first)) {
                Files.deleteIfExists(file(day, TRAIL + FileKind.LOSS));
                Files.deleteIfExists(file(day, TRAIL));
                Files.deleteIfExists(file(day, INDEX));
            }
        }
    }

    private List<LocalDate> daysFrom(LocalDate first) throws IOException {
        return names(directory).stream()
                .map(name -> LocalDate.parse(name.substring(0, name.length() - TRAIL.length())))
                .filter(day -> !day.isBefore(first))
                .toList();
    }

    /** The names of the files with steps, the oldest day first. */
    static List<String> names(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(TRAIL))
                    .sorted()
                    .toList();
        }
    }

    private Path file(LocalDate day, String ending) {
        return directory.resolve(day + ending);
    }

    private static LocalDate day(long nanos) {
        long second = TimeUnit.NANOSECONDS.toSeconds(nanos);
        return LocalDate.ofEpochDay(Math.floorDiv(second, TimeUnit.DAYS.toSeconds(1)));
    }
}
