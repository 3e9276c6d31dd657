package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The transactions that this log coordinates, and those that have messages or offsets in it. */
public final class Transactions {
    /** With the three other tags, as many as the index can tell apart. */
    private static final int WRITERS_MAX = 1_000;

    private static final RecordTable<TopicPartition.Id, Writers> WRITERS =
            RecordTable.of("open-transactions", TopicPartition.Id.class, Writers.class);
    private static final RecordTable<Staged.Id, Staged> STAGED =
            RecordTable.of("staged-offsets", Staged.Id.class, Staged.class);

    private static final RecordTable<Progress.Id, Committers> COMMITTERS =
            RecordTable.of("offset-committers", Progress.Id.class, Committers.class);

    static final List<RowType<?>> TABLES = List.of(Transaction.ROWS, Enlistment.ROWS, WRITERS, STAGED, COMMITTERS);

    public final Records<Transaction.Id, Transaction> ids;
    public final SortedRecords<Transaction> idsByDueTime;
    private final SortedRecords<Transaction> idsByProducer;
    public final Records<Enlistment.Id, Enlistment> enlistments;
    public final SortedRecords<Enlistment> enlistmentsByEnd;

    private final Records<TopicPartition.Id, Writers> writers;
    private final Records<Staged.Id, Staged> staged;
    private final SortedRecords<Staged> stagedByGroup;
    private final Records<Progress.Id, Committers> committers;
    private final Topics topics;

    /** The open transactions of a lane, in the order of their first offsets. */
    record Writers(
            TopicPartition.Id lane,

            @Property(value = "The transactions.", max = WRITERS_MAX)
            List<Writer> all) implements TopicRow {
        @Override
        public int topicNumber() {
            return lane.topic();
        }
    }

    /** An open transaction in a lane; its batches have {@code tag} in the index. */
    record Writer(long producer, int epoch, int tag, long offset) {}

    /** An offset of a group that counts when its transaction commits. */
    record Staged(Id id, String group, String topic, long offset, String note) implements TopicRow {
        record Id(Progress.Id progress, long producer) {}

        @Override
        public int topicNumber() {
            return id.progress().topic();
        }
    }

    /**
     * The producers whose staged offset no later commit has replaced, in the order of staging. As
     * in Kafka, the offset that was written last counts, whichever transaction ends last.
     */
    record Committers(
            Progress.Id progress,

            @Property(value = "The producers.", max = WRITERS_MAX)
            List<Long> producers) implements TopicRow {
        @Override
        public int topicNumber() {
            return progress.topic();
        }
    }

    Transactions(TableSource source, Topics topics) {
        this.topics = topics;
        this.ids = Transaction.ROWS.in(source);
        this.idsByDueTime = ids.sortedBy(Transaction::dueAtNanos);
        this.idsByProducer = ids.sortedBy(row -> row.session().producer());
        this.enlistments = Enlistment.ROWS.in(source);
        this.enlistmentsByEnd = enlistments.sortedBy(Enlistment::endsAtNanos);
        this.writers = WRITERS.in(source);
        this.staged = STAGED.in(source);
        this.committers = COMMITTERS.in(source);
        this.stagedByGroup = staged.sortedBy(row -> row.id().progress().group().high());
    }

    private List<Writer> writers(TopicPartition.Id lane) {
        return writers.find(lane).map(Writers::all).orElse(List.of());
    }

    private Optional<Writer> writer(TopicPartition.Id lane, long producer) {
        return writers(lane).stream().filter(one -> one.producer == producer).findFirst();
    }

    /** The transaction of a producer, if this log coordinates it and it is ongoing or ending; committed rows only. */
    public Stream<Transaction> unfinished(Enlistment.Id id) {
        return idsByProducer.between(id.producer(), id.producer(), Integer.MAX_VALUE).stream()
                .filter(row -> row.id().tenant() == id.tenant() && !row.isFinished());
    }

    /** The enlistments of open transactions; committed rows only. */
    public List<Enlistment> open() {
        return enlistmentsByEnd.between(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The first offset of a producer's open transaction in its lane. */
    public Optional<Long> firstOpen(Producer.Id id) {
        return writer(id.lane(), id.producer()).map(Writer::offset);
    }

    /** The first offset of the oldest open transaction of a lane, if it has one. */
    Optional<Long> firstOpen(TopicPartition.Id lane) {
        return writers.find(lane).map(row -> row.all.get(0).offset);
    }

    /** The reason why a producer has no open transaction here in this epoch. */
    public Optional<QueueRejection> refusal(Enlistment.Id id, int epoch) {
        Optional<Enlistment> found = enlistments.find(id);
        if (found.filter(one -> one.epoch() > epoch).isPresent()) {
            return Optional.of(QueueRejection.PRODUCER_FENCED);
        }
        return found.filter(one -> one.epoch() == epoch && one.isOpen()).isPresent()
                ? Optional.empty()
                : Optional.of(QueueRejection.TRANSACTION_NOT_OPEN);
    }

    /** The reason why a lane refuses a transactional batch. */
    public Optional<QueueRejection> refusal(int tenant, TopicPartition.Id lane, Batch batch) {
        if (writer(lane, batch.producer())
                .filter(one -> one.epoch == batch.producerEpoch())
                .isPresent()) {
            return Optional.empty();
        }
        Enlistment.Id id = new Enlistment.Id(tenant, batch.producer());
        return refusal(id, batch.producerEpoch())
                .or(() -> writers(lane).size() >= WRITERS_MAX
                                || enlistments.find(id).orElseThrow().lanes().size() >= Enlistment.LANES_MAX
                        ? Optional.of(QueueRejection.TRANSACTION_TOO_LARGE)
                        : Optional.empty());
    }

    /**
     * Adds a batch to its transaction, if it has one. An earlier version may have logged it for
     * this one without a check; then it has none.
     *
     * @return its location for the index
     */
    public BatchLocation add(int tenant, TopicPartition.Id lane, Batch batch, BatchLocation place) {
        if (!batch.isTransactional()) {
            return place;
        }
        return writer(lane, batch.producer())
                .or(() -> enlistments
                        .find(new Enlistment.Id(tenant, batch.producer()))
                        .filter(Enlistment::isOpen)
                        .map(open -> begin(open, lane, place.offset())))
                .map(writer -> place.tagged(writer.tag))
                .orElse(place);
    }

    private Writer begin(Enlistment open, TopicPartition.Id lane, long offset) {
        List<Writer> all = new ArrayList<>(writers(lane));
        BitSet used = new BitSet();
        all.forEach(one -> used.set(one.tag));
        Writer writer =
                new Writer(open.id().producer(), open.epoch(), used.nextClearBit(BatchLocation.ABORTED + 1), offset);
        all.add(writer);
        writers.put(new Writers(lane, all));
        enlistments.put(open.with(List.of(lane), List.of()));
        return writer;
    }

    private List<Long> committers(Progress.Id progress) {
        return new ArrayList<>(
                committers.find(progress).map(Committers::producers).orElse(List.of()));
    }

    private void keep(Progress.Id progress, List<Long> producers) {
        if (!producers.isEmpty()) {
            committers.put(new Committers(progress, producers));
        } else if (isUnstable(progress)) {
            committers.remove(progress);
        }
    }

    /** Whether an open transaction can still move a group's offset. */
    public boolean isUnstable(Progress.Id progress) {
        return committers.contains(progress);
    }

    /** Whether one more transaction may stage an offset. */
    public boolean hasRoom(Progress.Id progress) {
        return committers(progress).size() < WRITERS_MAX;
    }

    /** Notes a commit outside of transactions, which replaces the offsets that they have staged. */
    public void supersede(Progress.Id progress) {
        keep(progress, List.of());
    }

    /** Keeps offsets until their transaction ends. */
    public void stage(Enlistment.Id id, Group.Id group, List<ReaderGroups.Committed> offsets) {
        List<Progress.Id> added = new ArrayList<>();
        for (ReaderGroups.Committed one : offsets) {
            Progress.Id progress = Progress.Id.of(
                    group, topics.lane(id.tenant(), one.lane()).orElseThrow().id());
            staged.put(new Staged(
                    new Staged.Id(progress, id.producer()),
                    group.group(),
                    one.lane().topic(),
                    one.offset(),
                    one.note()));
            List<Long> producers = committers(progress);
            producers.remove(Long.valueOf(id.producer()));
            producers.add(id.producer());
            keep(progress, producers);
            added.add(progress);
        }
        enlistments.put(enlistments.find(id).orElseThrow().with(List.of(), added));
    }

    /**
     * The partitions in which an open transaction has an offset of a group; committed rows only.
     */
    public List<Broker.NamedPartition> unstable(Group.Id group) {
        Id128 code = group.code();
        return stagedByGroup.between(code.high(), code.high(), Integer.MAX_VALUE).stream()
                .map(row -> row.id.progress)
                .filter(id -> id.group().equals(code))
                .distinct()
                .flatMap(id -> topics.name(id.lane()).stream())
                .toList();
    }

    /** Appends the marker of a producer's transaction to a lane. */
    public void mark(TopicPartition lane, long producer, boolean isCommit, BatchLocation place) {
        Writer writer = writer(lane.id(), producer).orElseThrow();
        if (!isCommit) {
            topics.indexes.abort(lane, writer.tag, writer.offset);
        }
        topics.append(lane, place.tagged(BatchLocation.MARKER), 1);
    }

    /** Ends what a transaction has in this log; {@code closed} takes the place of its row. */
    public void end(Enlistment closed, boolean isCommit, Moment moment) {
        long producer = closed.id().producer();
        Enlistment open = enlistments.find(closed.id()).orElse(closed);
        for (TopicPartition.Id lane : open.lanes()) {
            List<Writer> left = writers(lane).stream()
                    .filter(one -> one.producer != producer)
                    .toList();
            if (left.isEmpty()) {
                writers.remove(lane);
            } else {
                writers.put(new Writers(lane, left));
            }
        }
        for (Progress.Id progress : open.offsets()) {
            Staged row = staged.find(new Staged.Id(progress, producer)).orElseThrow();
            staged.remove(row.id);
            List<Long> producers = committers(progress);
            int place = producers.indexOf(producer);
            if (place < 0) {
                continue;
            }
            producers.subList(isCommit ? 0 : place, place + 1).clear();
            keep(progress, producers);
            if (isCommit) {
                topics.lane(closed.id().tenant(), new Broker.NamedPartition(row.topic, progress.partition()))
                        .filter(lane -> lane.id().equals(progress.lane()))
                        .ifPresent(lane -> commit(new Group.Id(closed.id().tenant(), row.group), lane, row, moment));
            }
        }
        enlistments.put(closed);
    }

    private void commit(Group.Id id, TopicPartition lane, Staged row, Moment moment) {
        ConsumerGroups readers = topics.readers;
        Group group = readers.group(id);
        if (group.size() == 0) {
            readers.retain(id, lane.id(), moment);
        }
        readers.reset(readers.progress(id, lane).committing(row.offset, row.note, lane));
    }
}
