package io.windlass.features.queue;

import io.windlass.features.queue.compaction.DueCompactions;
import io.windlass.features.queue.external.RemoteEndpoints;
import io.windlass.features.queue.http.QueueEndpoints;
import io.windlass.features.queue.http.QueueGlossary;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.topics.BeginIncarnation;
import io.windlass.features.queue.topics.RetainedEvents;
import io.windlass.features.queue.topics.SkipOffsets;
import io.windlass.features.queue.topics.TopicPlans;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.BrokerFeature;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.feature.RestoreAwareFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.Unpacker;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The message queue, served over HTTP and the Kafka protocol. */
public final class QueueFeature
        implements QueueDueWork,
                QueueRetries,
                ScheduledFeature<Topics>,
                EvictingFeature<Topics>,
                HoldingFeature<Topics>,
                LogReadingFeature<Topics>,
                ErrandFeature<Topics>,
                GenesisFeature<Topics>,
                RestoreAwareFeature<Topics>,
                SharingFeature<Topics>,
                DocumentedFeature<Topics>,
                BrokerFeature<Topics> {
    private final Unpacker unpacker;
    private final Spreading spread;
    private final IntSupplier incarnation;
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
        this(unpacker, spreads, Spreading.NONE.founded(), Optional.empty());
    }

    /**
     * Creates the feature for a queue that began with {@code founded} logs, and may gain more.
     *
     * @param pollsAhead whether members may poll before they acknowledge; empty if the age of their group decides
     */
    public QueueFeature(Unpacker unpacker, boolean spreads, int founded, Optional<Boolean> pollsAhead) {
        this.unpacker = unpacker;
        this.spread = Spreading.of(spreads, founded);
        this.incarnation = () -> 0;
        this.endpoints = QueueEndpoints.all(unpacker, spread, pollsAhead);
    }

    private QueueFeature(
            Unpacker unpacker, Spreading spread, List<Endpoint<Topics>> endpoints, IntSupplier incarnation) {
        this.unpacker = unpacker;
        this.spread = spread;
        this.incarnation = incarnation;
        this.endpoints = endpoints;
    }

    /** The same endpoints over the topics of a Kafka cluster. */
    public QueueFeature backedBy(RemoteBroker kafka, Optional<Boolean> pollsAhead) {
        return new QueueFeature(
                unpacker, spread, RemoteEndpoints.of(kafka, unpacker, spread, pollsAhead, endpoints), incarnation);
    }

    @Override
    public QueueFeature in(IntSupplier cluster) {
        return new QueueFeature(unpacker, spread, endpoints, cluster);
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Command<Topics>> genesis(Topics committed) {
        int number = incarnation.getAsInt();
        if (number == 0 || number == committed.incarnation()) {
            return List.of();
        }
        List<Command<Topics>> commands = new ArrayList<>();
        committed.topicsHere().forEach(topic -> commands.add(new SkipOffsets(number, topic.id())));
        commands.add(new BeginIncarnation(number));
        return commands;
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
        return AccessRules.of(name(), "topic", "group", "topics", "offsets")
                .with(new AccessRules.Parts(Broker.VIEW, Broker.GROUP, "group"));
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
    public Optional<Holder> holder(Topics committed, Object row) {
        return committed.holders.of(row);
    }

    @Override
    public List<MessageType<Command<Topics>>> commands() {
        return TopicPlans.CONDITIONS.commands(QueueMessages.COMMANDS);
    }

    @Override
    public List<MessageType<Event<Topics>>> events() {
        return QueueMessages.EVENTS;
    }

    @Override
    public List<Endpoint<Topics>> endpoints() {
        return endpoints.stream().map(this::searchable).toList();
    }

    private static String route(Endpoint<?> endpoint) {
        return endpoint.method() + " " + endpoint.path();
    }

    private Endpoint<Topics> searchable(Endpoint<Topics> endpoint) {
        return switch (route(endpoint)) {
            case "GET /v1/topics" -> ListTotals.of(ListSearch.of(endpoint, "topic"));
            case "GET /v1/groups" -> {
                Optional<Endpoint<Topics>> group = endpoints.stream()
                        .filter(one -> route(one).equals("GET /v1/groups/{group}"))
                        .findFirst();
                yield ListTotals.of(ListSearch.of(endpoint, "group"), group, "lag");
            }
            default -> endpoint;
        };
    }

    @Override
    public Glossary glossary() {
        return QueueGlossary.GLOSSARY;
    }

    @Override
    public List<Rejection> rejections() {
        return QueueRejection.all();
    }

    @Override
    public NeededEvents.Finder<Topics> neededEvents() {
        return RetainedEvents::in;
    }

    @Override
    public Broker<Topics> broker(SharedTable.Source tables) {
        return new KafkaBroker(unpacker, tables, spread);
    }

    @Override
    public Optional<LogJob<Topics>> dueJob(Topics committed, Deadlines deadlines) {
        return DueCompactions.find(committed, unpacker, deadlines);
    }

    @Override
    public int founded(int logs) {
        return spread.founded(logs);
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
