package io.windlass.features.queue;

import io.windlass.features.queue.compaction.Compact;
import io.windlass.features.queue.compaction.Compacted;
import io.windlass.features.queue.compaction.DueCompactions;
import io.windlass.features.queue.external.RemoteEndpoints;
import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.AcknowledgeBound;
import io.windlass.features.queue.groups.Acknowledged;
import io.windlass.features.queue.groups.Assign;
import io.windlass.features.queue.groups.Assigned;
import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.Buried;
import io.windlass.features.queue.groups.Bury;
import io.windlass.features.queue.groups.EndJoining;
import io.windlass.features.queue.groups.Extend;
import io.windlass.features.queue.groups.Extended;
import io.windlass.features.queue.groups.ForgetLetters;
import io.windlass.features.queue.groups.ForgetOffsets;
import io.windlass.features.queue.groups.GroupRemoved;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.Joined;
import io.windlass.features.queue.groups.JoiningEnded;
import io.windlass.features.queue.groups.KeysNoted;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.Left;
import io.windlass.features.queue.groups.LettersForgotten;
import io.windlass.features.queue.groups.MemberReplaced;
import io.windlass.features.queue.groups.NoteKeys;
import io.windlass.features.queue.groups.OffsetsForgotten;
import io.windlass.features.queue.groups.OffsetsSet;
import io.windlass.features.queue.groups.Redrive;
import io.windlass.features.queue.groups.Redriven;
import io.windlass.features.queue.groups.RemoveGroup;
import io.windlass.features.queue.groups.Seen;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.groups.Taken;
import io.windlass.features.queue.http.QueueEndpoints;
import io.windlass.features.queue.http.QueueGlossary;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.outbox.OutboxCommand;
import io.windlass.features.queue.outbox.OutboxEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.ConfigureTopic;
import io.windlass.features.queue.topics.ConfirmCopies;
import io.windlass.features.queue.topics.CopiesConfirmed;
import io.windlass.features.queue.topics.CopyTopics;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.Deliver;
import io.windlass.features.queue.topics.Delivered;
import io.windlass.features.queue.topics.ForgetProducers;
import io.windlass.features.queue.topics.ForgetSentIds;
import io.windlass.features.queue.topics.IdsTurned;
import io.windlass.features.queue.topics.IndexStored;
import io.windlass.features.queue.topics.MessagesDeleted;
import io.windlass.features.queue.topics.NumberProducer;
import io.windlass.features.queue.topics.OrphansRemoved;
import io.windlass.features.queue.topics.ProducerNumbered;
import io.windlass.features.queue.topics.ProducersForgotten;
import io.windlass.features.queue.topics.PutTopic;
import io.windlass.features.queue.topics.RemoveOrphans;
import io.windlass.features.queue.topics.RemoveTopic;
import io.windlass.features.queue.topics.RetainedEvents;
import io.windlass.features.queue.topics.Send;
import io.windlass.features.queue.topics.Sent;
import io.windlass.features.queue.topics.SentIdsForgotten;
import io.windlass.features.queue.topics.StoreIndex;
import io.windlass.features.queue.topics.StoredTrimmed;
import io.windlass.features.queue.topics.TopicConfigured;
import io.windlass.features.queue.topics.TopicPut;
import io.windlass.features.queue.topics.TopicRemoved;
import io.windlass.features.queue.topics.TopicsCopied;
import io.windlass.features.queue.topics.Trim;
import io.windlass.features.queue.topics.TrimStored;
import io.windlass.features.queue.topics.Trimmed;
import io.windlass.features.queue.topics.TurnIds;
import io.windlass.features.queue.transactions.CoordinatorCommand;
import io.windlass.features.queue.transactions.CoordinatorEvent;
import io.windlass.features.queue.transactions.ParticipantCommand;
import io.windlass.features.queue.transactions.ParticipantEvent;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.Unpacker;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/** The message queue, served over HTTP and the Kafka protocol. */
public final class QueueFeature implements Feature<Topics> {
    private static final List<MessageType<Command<Topics>>> COMMANDS =
            MessageTypes.of(
                    PutTopic.class,
                    RemoveTopic.class,
                    Send.class,
                    Trim.class,
                    Deliver.class,
                    ForgetSentIds.class,
                    Join.class,
                    Assign.class,
                    Beat.class,
                    Leave.class,
                    EndJoining.class,
                    SetOffsets.class,
                    RemoveGroup.class,
                    NumberProducer.class,
                    ForgetProducers.class,
                    Take.class,
                    Acknowledge.class,
                    Bury.class,
                    Redrive.class,
                    ForgetLetters.class,
                    RemoveOrphans.class,
                    StoreIndex.class,
                    TrimStored.class,
                    TurnIds.class,
                    ConfigureTopic.class,
                    DeleteMessages.class,
                    ForgetOffsets.class,
                    AcknowledgeBound.class,
                    Extend.class,
                    NoteKeys.class,
                    CopyTopics.class,
                    ConfirmCopies.class,
                    Compact.class,
                    CoordinatorCommand.class,
                    ParticipantCommand.class,
                    OutboxCommand.class);
    private static final List<MessageType<Event<Topics>>> EVENTS =
            MessageTypes.of(
                    TopicPut.class,
                    TopicRemoved.class,
                    Sent.class,
                    Trimmed.class,
                    Delivered.class,
                    SentIdsForgotten.class,
                    Joined.class,
                    Assigned.class,
                    Seen.class,
                    Left.class,
                    JoiningEnded.class,
                    OffsetsSet.class,
                    GroupRemoved.class,
                    ProducerNumbered.class,
                    ProducersForgotten.class,
                    Taken.class,
                    Acknowledged.class,
                    Buried.class,
                    Redriven.class,
                    LettersForgotten.class,
                    OrphansRemoved.class,
                    IndexStored.class,
                    StoredTrimmed.class,
                    IdsTurned.class,
                    TopicConfigured.class,
                    MessagesDeleted.class,
                    OffsetsForgotten.class,
                    Extended.class,
                    KeysNoted.class,
                    MemberReplaced.class,
                    TopicsCopied.class,
                    CopiesConfirmed.class,
                    Compacted.class,
                    CoordinatorEvent.class,
                    ParticipantEvent.class,
                    OutboxEvent.class);

    private final Unpacker unpacker;
    private final boolean spreads;
    private final List<Endpoint<Topics>> endpoints;

    /** Creates the feature; {@code unpacker} decompresses Kafka's batches. */
    public QueueFeature(Unpacker unpacker) {
        this(unpacker, false);
    }

    /**
     * Creates the feature.
     *
     * @param spreads whether the partitions of a new topic spread over the logs
     */
    public QueueFeature(Unpacker unpacker, boolean spreads) {
        this.unpacker = unpacker;
        this.spreads = spreads;
        this.endpoints = QueueEndpoints.all(unpacker, spreads);
    }

    private QueueFeature(Unpacker unpacker, List<Endpoint<Topics>> endpoints) {
        this.unpacker = unpacker;
        this.spreads = false;
        this.endpoints = endpoints;
    }

    /** The same endpoints over the topics of a Kafka cluster. */
    public QueueFeature backedBy(RemoteBroker kafka) {
        return new QueueFeature(unpacker, RemoteEndpoints.of(kafka, endpoints));
    }

    @Override
    public String name() {
        return "queue";
    }

    @Override
    public String group() {
        return "queue";
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name(), "topic", "group", "topics", "offsets");
    }

    @Override
    public List<RowType<?>> tables() {
        return Topics.TABLES;
    }

    @Override
    public Topics state(TableSource source) {
        return new Topics(source);
    }

    @Override
    public List<MessageType<Command<Topics>>> commands() {
        return COMMANDS;
    }

    @Override
    public List<MessageType<Event<Topics>>> events() {
        return EVENTS;
    }

    @Override
    public List<Endpoint<Topics>> endpoints() {
        return endpoints;
    }

    @Override
    public Glossary glossary() {
        return QueueGlossary.GLOSSARY;
    }

    @Override
    public List<QueueRejection> rejections() {
        return List.of(QueueRejection.values());
    }

    @Override
    public List<Command<Topics>> due(Topics committed, long nowNanos) {
        return QueueTimers.of(committed, nowNanos);
    }

    @Override
    public List<LoggedEvents.Maker<Topics>> dueFromLog(Topics committed, long nowNanos) {
        return QueueTimers.fromLog(committed, nowNanos);
    }

    @Override
    public Optional<NeededEvents.Finder<Topics>> neededEvents() {
        return Optional.of(RetainedEvents::in);
    }

    @Override
    public Optional<Broker<Topics>> broker(SharedTable.Source tables) {
        return Optional.of(new KafkaBroker(unpacker, tables, spreads));
    }

    @Override
    public List<Errand<Topics>> errands(Topics committed) {
        return QueueTimers.errands(committed);
    }

    @Override
    public Optional<LogJob<Topics>> dueJob(Topics committed, long nowNanos) {
        return DueCompactions.find(committed, unpacker, nowNanos);
    }

    @Override
    public long sharedNumber(Topics committed) {
        return committed.spreads.version();
    }

    @Override
    public SharedTable shared(Topics committed) {
        return committed.spreads.names();
    }

    @Override
    public List<Object> nodeParts() {
        return List.of(unpacker);
    }
}
