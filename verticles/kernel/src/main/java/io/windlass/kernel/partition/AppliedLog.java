package io.windlass.kernel.partition;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Replay;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.partition.upkeep.Upkeep;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.snapshot.Loaded;
import java.util.function.Consumer;

/** The committed frames that a partition has applied. Keeps the index of events and the upkeep in step with them. */
final class AppliedLog {
    private final EventLookup lookup;
    private final Upkeep upkeep;
    private final Replay replay;
    private Moment end;
    private FrameLocation newest = StartPoint.BEGINNING.place();

    AppliedLog(int partition, FeatureStates hosts, EventLookup lookup, Upkeep upkeep) {
        this.lookup = lookup;
        this.upkeep = upkeep;
        this.replay = new Replay(partition, hosts.newCodec(), hosts.tables());
        this.end = new Moment(partition, 0, 0);
    }

    /** The position of the newest committed event. */
    Moment end() {
        return end;
    }

    /** Loads the newest snapshot, and tells from where the log has to be read. */
    void restore(Consumer<StartPoint> then, Consumer<Throwable> onError) {
        upkeep.restore(loaded -> then.accept(loaded.map(this::restored).orElse(StartPoint.BEGINNING)), onError);
    }

    private StartPoint restored(Loaded snapshot) {
        StartPoint from = snapshot.from();
        end = new Moment(end.partition(), from.sequence(), snapshot.timeNanos());
        newest = from.place();
        lookup.restore(snapshot.segments());
        return from;
    }

    void reportRecovery(PartitionObserver observer) {
        observer.recovered(replay.frames(), replay.events());
    }

    /** Prepares for the next frame, before it changes any row. */
    void prepare(Proposal events) {
        Invariant.hold(events.count() == 0 || events.firstSequence() == end.sequence() + 1, "a frame leaves a gap");
        upkeep.closeDay(end, newest, lookup, events.timeNanos());
    }

    /** Applies a frame that was not decided here. */
    void replay(Proposal events) {
        replay.frame(events);
    }

    /** Moves the end behind a frame whose rows are committed. */
    void advance(Proposal events, FrameLocation place) {
        lookup.committed(end.sequence() + 1, events, place);
        end = new Moment(end.partition(), events.firstSequence() + events.count() - 1, events.timeNanos());
        newest = place;
    }

    void makeFilesIfDue() {
        upkeep.makeFilesIfDue(end, newest, lookup);
    }
}
