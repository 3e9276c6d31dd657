package io.windlass.kernel.retention;

import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.KeptRewrite;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.query.NeededEvents;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans and makes the changes to the kept files of one log. Used on the reader's loop. */
public final class Thinning {
    /** The pause before a file that could not be rewritten is tried again. */
    private static final long RETRY_NANOS = 20_000_000_000L;

    /** A size that makes a draft write large pieces, and take no recycled file. */
    private static final long DRAFT_BYTES = 512 << 10;

    private final PartitionPorts world;
    private final LogSettings log;
    private final LogSettings place;
    private final Map<Long, Long> segmentSizes = new HashMap<>();
    private final Map<Long, Long> restingUntil = new HashMap<>();
    private Optional<KeptFiles> known = Optional.empty();
    private Map<Long, Long> earlier = Map.of();
    private Map<Long, Long> latest = Map.of();

    /**
     * The limits on the start of the log.
     *
     * @param most the newest segment that a restart lets the log begin with
     * @param lacked the oldest entry that another member is about to ask for
     */
    public record Bounds(long most, long lacked) {}

    /**
     * The next change.
     *
     * @param kept the catalog after it, with the new start of the log
     * @param blockedBytes the further gain that newer snapshots would allow
     * @param rewrite files to rewrite, if the catalog and the log are as planned already
     * @param neededBytes the estimate for them
     */
    public record Step(KeptFiles kept, long blockedBytes, List<KeptFiles.Entry> rewrite, long neededBytes) {}

    public Thinning(PartitionPorts world, LogSettings log) {
        this.world = world;
        this.log = log;
        this.place = KeptFiles.beside(log);
    }

    /** Marks the passing of time: a file whose estimate stays the same from here on is at rest. */
    public void tick() {
        earlier = latest;
    }

    /** Whether all files were at rest in the last plan. */
    public boolean isAtRest() {
        return earlier.equals(latest);
    }

    /** Plans the next change; empty if there can be none yet. */
    public Optional<Step> plan(List<History.Begin> segments, NeededEvents<?> events, Bounds bounds) throws IOException {
        KeptFiles kept = catalog();
        if (kept.logStart().segment() > segments.get(0).segment()) {
            // An interrupted change is finished first: one snapshot may have its start already.
            boolean mayFinish = kept.logStart().segment() <= bounds.most && segments.contains(kept.logStart());
            return mayFinish ? Optional.of(new Step(kept, 0, List.of(), 0)) : Optional.empty();
        }
        List<KeptFiles.Entry> files = new ArrayList<>(kept.files());
        files.addAll(sealed(segments));
        SpaceSurvey survey = new SpaceSurvey(files, events, log.segmentBytes());
        boolean isShort = world.disk().pressure() != DiskPressure.NONE;
        survey.compareWith(earlier, isShort);
        latest = survey.estimates();
        int first = kept.files().size();
        // A member that loses its place in the log has to copy all that is needed.
        boolean waits = !isShort && survey.gain(0, files.size()) < survey.needed(0, files.size());
        long wanted = waits ? bounds.lacked : Long.MAX_VALUE;
        int ended = ended(survey, first, segments, Math.min(wanted, bounds.most));
        long blocked = survey.gain(first + ended, first + ended(survey, first, segments, wanted));
        List<KeptFiles.Entry> live = IntStream.range(0, first + ended)
                .filter(i -> !survey.isDead(i))
                .mapToObj(files::get)
                .toList();
        KeptFiles next = new KeptFiles(segments.get(ended), kept.nextName(), live);
        List<KeptFiles.Entry> rewrite =
                ended == 0 && live.size() == first ? survey.rewrite(first, i -> !isResting(files.get(i))) : List.of();
        return Optional.of(new Step(
                next,
                blocked,
                rewrite,
                rewrite.stream().mapToLong(file -> latest.get(file.name())).sum()));
    }

    /** The number of segments up to the last one that is worth leaving the log. */
    private static int ended(SpaceSurvey survey, int first, List<History.Begin> segments, long most) {
        int ended = 0;
        for (int i = 0; i + 1 < segments.size() && segments.get(i + 1).segment() <= most; i++) {
            ended = survey.gain(first + i) > 0 ? i + 1 : ended;
        }
        return ended;
    }

    private List<KeptFiles.Entry> sealed(List<History.Begin> segments) throws IOException {
        segmentSizes.keySet().removeIf(segment -> segment < segments.get(0).segment());
        List<KeptFiles.Entry> sealed = new ArrayList<>();
        for (int i = 0; i + 1 < segments.size(); i++) {
            History.Begin begin = segments.get(i);
            if (!segmentSizes.containsKey(begin.segment())) {
                try (DiskReader file = world.disk().reader(log.path(begin.segment()))) {
                    segmentSizes.put(begin.segment(), file.bytes());
                }
            }
            long bytes = segmentSizes.get(begin.segment());
            sealed.add(new KeptFiles.Entry(
                    begin.segment(), begin.firstSequence(), segments.get(i + 1).firstSequence(), bytes, bytes));
        }
        return sealed;
    }

    private boolean isResting(KeptFiles.Entry file) {
        restingUntil.values().removeIf(time -> time - world.clock().monotonicNanos() <= 0);
        return restingUntil.containsKey(file.name());
    }

    private KeptFiles catalog() throws IOException {
        if (known.isEmpty()) {
            known = Optional.of(KeptFiles.load(world.disk(), log));
        }
        return known.get();
    }

    /** Makes {@code kept} the catalog, unless the log needs none. */
    public void save(KeptFiles kept) throws IOException {
        KeptFiles before = catalog();
        if (!kept.equals(before) && (before.exist() || !kept.files().isEmpty())) {
            known = Optional.empty();
            world.disk().replace(KeptFiles.path(log), kept.encode());
            known = Optional.of(kept);
        }
    }

    /**
     * The files that are not where {@code kept} has them: segments before the log, and unnamed kept
     * files.
     */
    public List<String> strays(KeptFiles kept) throws IOException {
        Set<Long> named = names(kept);
        Stream<String> segments = log.plainSegments(world.disk()).stream()
                .filter(segment -> segment < kept.logStart().segment())
                .map(log::path);
        Stream<String> unnamed = place.plainSegments(world.disk()).stream()
                .filter(name -> !named.contains(name))
                .map(place::path);
        return Stream.concat(segments, unnamed).toList();
    }

    /**
     * Moves a stray file to the kept ones, or deletes it.
     *
     * @return the bytes that the disk gets back
     */
    public long tidy(String stray, KeptFiles kept) throws IOException {
        for (KeptFiles.Entry file : kept.files()) {
            if (stray.equals(log.path(file.name()))) {
                world.disk().move(stray, place.path(file.name()));
                return 0;
            }
        }
        long bytes;
        try (DiskReader file = world.disk().reader(stray)) {
            bytes = file.bytes();
        }
        // Not recycled: the space is to come back, and a backup may have the file open.
        world.disk().unlink(stray);
        return bytes;
    }

    private static Set<Long> names(KeptFiles kept) {
        return kept.files().stream().map(KeptFiles.Entry::name).collect(Collectors.toSet());
    }

    /** Begins the rewrite of a step. */
    public Rewrite rewrite(Step step, KeptRewrite.Sieve sieve) throws IOException {
        long retry = world.clock().monotonicNanos() + RETRY_NANOS;
        step.rewrite.forEach(file -> restingUntil.put(file.name(), retry));
        if (!world.disk().hasRoom(step.neededBytes)) {
            throw new IOException(
                    "no space to rewrite " + place.path(step.rewrite.get(0).name()));
        }
        return new Rewrite(step, sieve, world.disk().draft(place.path(step.kept.nextName()), DRAFT_BYTES));
    }

    /** The writing of one file, in steps. */
    public final class Rewrite implements Closeable {
        private final Step step;
        private final DiskDraft draft;
        private final KeptRewrite work;

        private Rewrite(Step step, KeptRewrite.Sieve sieve, DiskDraft draft) {
            this.step = step;
            this.draft = draft;
            this.work = new KeptRewrite(
                    KeptFiles.reader(world.disk(), log), step.rewrite, step.kept.nextName(), sieve, draft::append);
        }

        /** Takes the next step; false after the last. It stops before the wallet is refused. */
        public boolean step() throws IOException {
            if (world.disk().pressure() == DiskPressure.CRITICAL) {
                throw new IOException(
                        "no space to rewrite " + place.path(step.rewrite.get(0).name()));
            }
            if (work.step()) {
                return true;
            }
            if (work.hasEvents()) {
                draft.finish();
            }
            return false;
        }

        /** The catalog with the complete file. */
        public KeptFiles result() {
            return step.kept.replacing(
                    step.rewrite, Optional.of(work.entry(step.neededBytes)).filter(file -> work.hasEvents()));
        }

        @Override
        public void close() throws IOException {
            try (draft) {
                work.close();
            }
        }
    }
}
