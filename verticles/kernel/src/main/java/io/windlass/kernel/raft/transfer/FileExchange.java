package io.windlass.kernel.raft.transfer;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.replica.OpenFiles;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The traffic of files between members. Called on the Raft loop; the work runs on the reader's, so
 * that it delays no commit.
 */
public final class FileExchange implements Closeable {
    private final Background loop;
    private final Fetcher fetcher;
    private final Donor donor;
    private final IncomingState incoming;
    private final StateTransfer transfer;
    private final RaftSettings settings;
    private final PartitionPorts world;
    private final OpenFiles open = new OpenFiles();

    /** The repairs under way, and the callers that wait for each, by segment. */
    private final Map<Long, LogRepair> repairs = new TreeMap<>();

    private final Map<Long, List<Consumer<Boolean>>> waiting = new TreeMap<>();

    /**
     * @param onCopied told on the reader's loop that a copy waits for {@link #adopt}
     */
    public FileExchange(String self, PartitionPorts world, RaftSettings settings, Consumer<StateOffer> onCopied) {
        this.loop = new Background(world.readerLoop());
        this.fetcher = new Fetcher(self, world, loop);
        this.settings = settings;
        this.world = world;
        LogFeed feed = open.add(new LogFeed(world.disk(), settings.log(), Donor.PIECE_BYTES_MAX));
        this.donor = new Donor(self, world, settings.log(), feed);
        this.incoming = new IncomingState(world.disk(), settings.log());
        this.transfer = new StateTransfer(incoming, fetcher, loop, settings::pauseNanos, onCopied);
    }

    public void serve(Envelope envelope, Source request, CommittedEnd end) {
        loop.execute(() -> donor.serve(envelope.sender(), request, end.index(), Optional.of(end)));
    }

    /**
     * Takes over the link of a member that {@code damage} has stopped, repairs the segment and closes.
     *
     * @param onEnd receives the cause of the stop on the partition's loop; after a repair the member can start again
     */
    public void repairAlone(long segment, long commitIndex, Throwable damage, Consumer<Throwable> onEnd) {
        world.link().open((node, bytes) -> loop.execute(() -> received(new Source(bytes), commitIndex)));
        repair(
                segment,
                commitIndex,
                /* isStopped= */ true,
                isRepaired -> {
                    close();
                    world.link().close();
                    onEnd.accept(isRepaired ? new FilesReplacedException("it has repaired its log") : damage);
                });
    }

    private void received(Source source, long commitIndex) {
        Optional<Envelope> envelope = Envelope.read(source).filter(one -> one.isFor(donor.self()));
        if (envelope.isEmpty()) {
            return;
        }
        if (envelope.get().kind() == Envelope.Kind.FETCH) {
            donor.serve(envelope.get().sender(), source, commitIndex, Optional.empty());
        } else if (envelope.get().kind() == Envelope.Kind.FETCHED) {
            fetcher.answered(source);
        }
    }

    /** Repairs a segment, and tells on the partition's loop whether that was done. */
    public void repair(long segment, long commitIndex, Consumer<Boolean> onDone) {
        repair(segment, commitIndex, /* isStopped= */ false, onDone);
    }

    private void repair(long segment, long commitIndex, boolean isStopped, Consumer<Boolean> onDone) {
        loop.execute(() -> {
            waiting.computeIfAbsent(segment, any -> new ArrayList<>()).add(onDone);
            if (!repairs.containsKey(segment)) {
                LogRepair repair = new LogRepair(settings, fetcher, loop, isDone -> repaired(segment, isDone));
                repairs.put(segment, repair);
                repair.begin(world.disk(), segment, commitIndex, isStopped);
            }
        });
    }

    private void repaired(long segment, boolean isDone) {
        repairs.remove(segment);
        List<Consumer<Boolean>> callers = waiting.remove(segment);
        world.partitionLoop().execute(() -> callers.forEach(caller -> caller.accept(isDone)));
    }

    public void answered(Source answer) {
        loop.execute(() -> fetcher.answered(answer));
    }

    public void copyFrom(String member) {
        loop.execute(() -> transfer.begin(member));
    }

    /** Gives up a copy that is no longer needed. */
    public void discardCopy() {
        loop.execute(transfer::rest);
    }

    /**
     * Replaces the member's data with a copy.
     *
     * @throws FilesReplacedException on success, since the member has to start again
     */
    public void adopt(StateOffer offer, ReplicaRecord record) throws IOException {
        incoming.commit(offer, record);
        throw new FilesReplacedException("it has copied the state of another node");
    }

    @Override
    public void close() {
        loop.stop(() -> {
            transfer.close();
            repairs.values().forEach(LogRepair::close);
            open.close();
        });
    }
}
