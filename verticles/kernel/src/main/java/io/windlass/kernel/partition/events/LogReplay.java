package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.ReplayStart;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rebuilds the rows of one partition from its log, starting at the first event, or at the oldest
 * snapshot if the log was trimmed. It only reads the disk, so a node may be running on it. Not
 * thread-safe.
 */
public final class LogReplay {
    /** A shipped log has no snapshots, so its ids could fill any memory. */
    private static final int IDS_MAX = 1 << 19;

    private final Tables tables;
    private final FeatureStates hosts;
    private final EventCodec codec;
    private final Replay replay;
    private final Redecision redecision;
    private final CommittedFrames frames;
    private final long end;
    private final boolean decides;
    private Moment newest;
    private long applied;

    private interface Beginning {
        Optional<Loaded> load(Tables empty) throws IOException;
    }

    /** Notified after each applied frame. */
    public interface Listener {
        /** The rows now include all events up to {@code newest}. */
        void reached(Moment newest, long digest);
    }

    /**
     * A replay that has not begun.
     *
     * @param features that live in the partition
     * @param decides whether the command of each event is decided again before it is applied; for
     *     that all ids stay in memory
     */
    public LogReplay(ReadableDisk disk, LogSettings log, List<Feature<?>> features, boolean decides)
            throws IOException {
        this(disk, log, features, decides, 0);
    }

    /** A replay that begins with the newest daily snapshot up to {@code skippedNanos}, if any. */
    public LogReplay(ReadableDisk disk, LogSettings log, List<Feature<?>> features, boolean decides, long skippedNanos)
            throws IOException {
        this(disk, log, features, decides, empty -> ReplayStart.load(disk, log, empty, skippedNanos));
        if (!decides) {
            tables.ageing().keepNone();
        }
    }

    private LogReplay(
            ReadableDisk disk, LogSettings log, List<Feature<?>> features, boolean decides, Beginning beginning)
            throws IOException {
        this.hosts = new FeatureStates(features);
        this.tables = hosts.tables();
        this.codec = hosts.newCodec();
        this.replay = new Replay(log.partition(), codec, tables);
        this.redecision = new Redecision(log.partition(), codec, tables);
        this.end = CommitHint.look(disk, log.directory());
        this.decides = decides;
        Optional<Loaded> loaded = beginning.load(tables);
        StartPoint from = loaded.map(Loaded::from).orElse(StartPoint.BEGINNING);
        long timeNanos = loaded.map(Loaded::timeNanos).orElse(0L);
        this.newest = new Moment(log.partition(), from.sequence(), timeNanos);
        this.frames = new CommittedFrames(disk, log, from, end);
    }

    /** A replay of a whole log that begins with its newest snapshot up to a time, if any. */
    public static LogReplay near(ReadableDisk disk, LogSettings log, List<Feature<?>> features, long timeNanos)
            throws IOException {
        LogReplay replay = keepingIds(disk, log, features, timeNanos);
        replay.tables.ageing().keepNone();
        return replay;
    }

    /** Like {@link #near}, but the newest ids stay in memory. */
    public static LogReplay keepingIds(ReadableDisk disk, LogSettings log, List<Feature<?>> features, long timeNanos)
            throws IOException {
        return new LogReplay(disk, log, features, false, empty -> ReplayStart.loadNewest(disk, log, empty, timeNanos));
    }

    /** The index of the newest entry that had committed when the replay was made. */
    public long end() {
        return end;
    }

    /** The newest event that was applied. */
    public Moment newest() {
        return newest;
    }

    /** The splits that the rows have gone through. */
    public Ancestry ancestry() {
        return hosts.ancestry(newest.partition());
    }

    /** The newest event, under the number of the partition that the rows belong to. */
    public Moment written() {
        return new Moment(codec.writer(newest.partition()), newest.sequence(), newest.timeNanos());
    }

    /** The part of the rows in a split. */
    public ReplayedSplit split() {
        return new ReplayedSplit(hosts, newest);
    }

    /** The number of events that were applied. */
    public long events() {
        return applied;
    }

    /** The digest of the rows. */
    public long digest() {
        return tables.digest();
    }

    /** The results of deciding logged commands again, if that was requested. */
    public Redecision redecision() {
        return redecision;
    }

    /** The frames to pass to {@link #apply}. The caller closes them. */
    public CommittedFrames frames() {
        return frames;
    }

    /**
     * Applies the next block of {@link #frames}.
     *
     * @param untilNanos no event that happened later is applied
     * @return false if such an event has ended the replay
     */
    public boolean apply(CommittedFrames.Block block, long untilNanos, Listener listener) {
        for (Consensus.Proposal events : block.frames()) {
            if (events.timeNanos() > untilNanos) {
                return false;
            }
            if (decides) {
                redecision.frame(events);
            } else {
                replay.frame(events);
                tables.ageing().keepNewest(IDS_MAX);
            }
            applied += events.count();
            long last = events.firstSequence() + events.count() - 1;
            newest = new Moment(newest.partition(), last, events.timeNanos());
            listener.reached(newest, tables.digest());
        }
        return true;
    }

    /** Whether the log may go on with any event, which it may not within a split or a chain of frames. */
    public boolean isAtRest() {
        return written().equals(newest)
                && !split().isDecided()
                && codec.formats().stream()
                        .noneMatch(formats -> formats.committed().chain().isOpen());
    }

    /** Decides a command and applies its events. Returns their frame, which may be empty. */
    public <S> Consensus.Proposal decide(Feature<S> feature, Command<S> command, Moment moment) {
        if (!(feature.decide(command, committed(feature), moment) instanceof Outcome.Logged<S> logged)) {
            return new Consensus.Proposal(moment.sequence(), moment.timeNanos(), 0, new byte[0]);
        }
        // The log may be in the older format.
        List<Event<S>> events = logged.fallback().isEmpty() ? logged.events() : logged.fallback();
        Sink sink = new Sink(Long.BYTES);
        events.forEach(event -> codec.write(event, sink));
        var frame = new Consensus.Proposal(moment.sequence(), moment.timeNanos(), events.size(), sink.toBytes());
        apply(new CommittedFrames.Block(List.of(frame), end), Long.MAX_VALUE, (last, digest) -> {});
        return frame;
    }

    /** Freezes the rows. */
    public Cut cut() {
        return tables.cut();
    }

    /** The rows of a feature. */
    public <S> S committed(Feature<S> feature) {
        return hosts.of(feature).committed();
    }

    /** Answers {@code question} from the rows; empty if it needs more than the rows. */
    public <S> Optional<Answer> ask(Feature<S> feature, Question<S> question) {
        Finding<S> finding = question.ask(hosts.of(feature).committed(), written());
        return finding instanceof Finding.Found<S> found ? Optional.of(found.answer()) : Optional.empty();
    }

    /** Decodes the events that a feature has in a frame. */
    public <S> List<Event<S>> events(Feature<S> feature, Consensus.Proposal frame) {
        Source source = new Source(frame.bytes());
        List<Event<S>> events = new ArrayList<>();
        for (int i = 0; i < frame.count(); i++) {
            hosts.of(feature).typed(codec.read(source)).ifPresent(events::add);
        }
        return events;
    }
}
