package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.hosting.Staleness;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.partition.Watch;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.MessageType;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** The entry point to a node's partitions: routes each request and returns its reply. */
public final class NodeService implements Service, RunService {
    private final Vertx vertx;
    private final Clock clock;
    private final SharedTables sharedTables;
    private final ReplyMailboxes callers = new ReplyMailboxes();
    private volatile Forwarding forwarding = Forwarding.none(callers);
    private final HostedGroups groups;
    private final Questions questions;
    private final Messengers messengers;
    private final Desks desks;
    private final EmptyGroups empty;
    private final Relays relays;
    private volatile Consumer<PartitionVerticle> onHosted = partition -> {};
    private volatile UserRoutes routes = UserRoutes.NONE;
    private volatile boolean open;

    /** Creates the service, which refuses requests until {@link #open}. */
    public NodeService(Vertx vertx, Clock clock) {
        this.vertx = vertx;
        this.clock = clock;
        this.groups = new HostedGroups(vertx);
        this.sharedTables = new SharedTables(groups);
        this.relays = new Relays(groups);
        this.questions = new Questions(vertx, groups, callers, relays::relay, new ScanQueue(callers));
        this.messengers = new Messengers(groups, () -> forwarding, clock);
        this.empty = new EmptyGroups(this, groups, callers);
        this.desks = new Desks(groups, callers, this);
    }

    /** Starts accepting requests; call when all partitions are ready and their shared tables agree. */
    public void open() {
        open = true;
    }

    /**
     * Registers a group's partitions, ordered by number. Routing to them starts when this node has
     * the shared tables of the lowest one, and the result completes then. On an event loop for several of live.
     */
    public Future<Void> host(String group, List<PartitionVerticle> partitions) {
        return relays.host(group, partitions, splits().wholeFrom(partitions), partition -> {
            messengers.serve(partition);
            Errands.serve(partition, this);
            onHosted.accept(partition);
        });
    }

    /** Sets a callback for each partition that this node begins to serve. Call before {@link #host}. */
    public void whenHosted(Consumer<PartitionVerticle> callback) {
        onHosted = callback;
    }

    /** Call before {@link #open}. */
    public void whenMissing(GroupFounder founder) {
        groups.whenMissing(founder);
    }

    /**
     * Enables forwarding to and from other nodes; call before {@link #open}.
     *
     * @param features all features of the node
     * @param partitions finds a partition by its number
     * @param budget counts the tasks that are relayed, and their results
     */
    public void join(
            PeerCalls peers, List<Feature<?>> features, Relays.PartitionsByNumber partitions, Relays.Budget budget) {
        forwarding = Forwarding.between(peers, features, callers);
        relays.join(new Relay(vertx, this, forwarding, budget.memory(), partitions));
        peers.serve(new ForwardDesk(forwarding, groups, partitions, relays.relay()));
    }

    /** Call before {@link #open}. */
    public void offer(UserRoutes ofSystems) {
        routes = ofSystems;
    }

    @Override
    public UserRoutes routes() {
        return routes;
    }

    public GroupSplits splits() {
        return new GroupSplits(groups, sharedTables, forwarding, questions);
    }

    /** Adds a listener for the name of a group whose new partitions are served. It runs on any thread. */
    public void whenSplit(Consumer<String> listener) {
        relays.whenSplit(listener);
    }

    @Override
    public Desks desks() {
        return desks;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean knows(Feature<?> feature) {
        return open && groups.home(feature).isThere();
    }

    /** The reason why the lowest partition of a feature's group is not served, if there is one. */
    public Optional<String> outage(Feature<?> feature) {
        return knows(feature)
                ? groups.of(feature).get(0).outage()
                : groups.outage(feature).or(() -> Optional.of("it is starting"));
    }

    /** The staleness of the shared tables of a feature that the node {@link #knows}. */
    public Staleness staleness(Feature<?> feature) {
        return groups.of(feature).get(0).staleness();
    }

    /** Whether this node takes requests to a partition. */
    boolean serves(PartitionVerticle partition) {
        return groups.hosting(partition).isThere();
    }

    Questions questions() {
        return questions;
    }

    SharedTables tables() {
        return sharedTables;
    }

    /** Records a shared table that a partition has committed. */
    public void published(int partition, SharedTable table) {
        sharedTables.published(partition, table);
    }

    /**
     * Synchronizes a feature's shared tables across all partitions.
     *
     * @param done receives false if a partition could not apply a change now
     */
    public void align(Feature<?> feature, Consumer<Boolean> done) {
        relays.whenHosted(feature.group(), () -> {
            if (writes(MessageType.firstFormat(feature.events()))) {
                SharedChanges.align(feature, groups.of(feature), forwarding, questions, done);
            } else {
                // It has no changes yet, and an older node cannot read a question about it.
                done.accept(true);
            }
        });
    }

    /** The format that the cluster writes; the newest on a standalone node. */
    public ClusterFormat format() {
        return forwarding.format();
    }

    @Override
    public SharedTable.KeyLayout keyLayout(String group) {
        return groups.keyLayout(group);
    }

    @Override
    public boolean writes(int format) {
        return format().inUse() >= format;
    }

    /**
     * Raises all partitions to an event format that every node can read.
     *
     * @param done called on the caller's loop, with false if a partition could not be changed now
     */
    public void raise(int format, Consumer<Boolean> done) {
        relays.whenAnyHosted(() -> FormatChange.start(format, groups.all(), forwarding, done));
    }

    @Override
    public boolean isFull(Feature<?> feature, boolean isBatch) {
        return open && groups.isFull(feature, isBatch);
    }

    @Override
    public <S> void callClaiming(Feature<S> feature, Plan<S> plan, KeyClaim claim, Consumer<Reply> onReply) {
        new PlanRun<>(feature, submissions(), Freshness.NEWEST, () -> false, onReply).start(plan, claim);
    }

    @Override
    public boolean takesClaims(Feature<?> feature, boolean isBatch) {
        return knows(feature)
                && writes(RequestHeader.CLAIMS_FORMAT)
                && (!isBatch || groups.of(feature).size() == 1);
    }

    @Override
    public long timeNanos() {
        return clock.epochNanos();
    }

    @Override
    public long systemNanos() {
        return clock.systemNanos();
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return sharedTables.get(type);
    }

    @Override
    public <S> void call(Feature<S> feature, Verb<S> verb, Request request, Consumer<Reply> onReply) {
        if (!open) {
            onReply.accept(groups.starting(feature));
            return;
        }
        Runnable again = () -> call(feature, verb, request, onReply);
        if (mayBeEmpty(feature) && EmptyGroupRun.serves(verb)) {
            empty.serve(feature, (run, way) -> run.call(verb, request, way), again, onReply);
        } else if (!submissions().isFounding(feature, again, onReply)) {
            new CallRun<>(this, submissions(), feature, verb, request, onReply).start();
        }
    }

    @Override
    public <S> void callAll(
            Feature<S> feature, Verb.Submit<S> verb, List<Read<Request>> requests, Consumer<List<Reply>> onReplies) {
        Runnable again = () -> callAll(feature, verb, requests, onReplies);
        if (isEarly(feature, again, requests.size(), onReplies)) {
            return;
        }
        ReplyWay<List<Reply>> way = way(requests.size(), onReplies);
        way.attempt(() -> {
            List<Read<Verb.Intent<S>>> intents = requests.stream()
                    .map(read -> read.then(verb.reader()::read))
                    .toList();
            submissions().submitAll(feature, intents, false, way);
        });
    }

    @Override
    public <S> void callEach(Feature<S> feature, PackedCommands<S> packed, IntConsumer onDone) {
        if (groups.isServed(feature.group()) && groups.of(feature).size() > 1) {
            new PackedCall<>(feature, packed, submissions()).startEach(onDone);
        } else {
            Service.super.callEach(feature, packed, onDone);
        }
    }

    @Override
    public <S> void submitAll(Feature<S> feature, List<Read<Verb.Intent<S>>> intents, Consumer<List<Reply>> onReplies) {
        int count = intents.size();
        Runnable again = () -> submitAll(feature, intents, onReplies);
        if (!isEarly(feature, again, count, onReplies)) {
            submissions().submitAll(feature, intents, true, onReplies);
        }
    }

    private ReplyWay<List<Reply>> way(int count, Consumer<List<Reply>> onReplies) {
        return callers.home(onReplies, NodeReplies.failed(count));
    }

    @Override
    public <S> void askAll(
            Feature<S> feature,
            List<Read<Verb.Inquiry<S>>> inquiries,
            Freshness freshness,
            Consumer<List<Reply>> onReplies) {
        Runnable again = () -> askAll(feature, inquiries, freshness, onReplies);
        if (mayBeEmpty(feature)) {
            empty.serve(
                    feature,
                    (run, way) -> run.askAll(inquiries, onReplies),
                    again,
                    refusal -> onReplies.accept(NodeReplies.repeated(inquiries.size(), refusal)));
        } else if (!isEarly(feature, again, inquiries.size(), onReplies)) {
            ReplyWay<List<Reply>> way = way(inquiries.size(), onReplies);
            way.attempt(() -> questions.askAll(feature, inquiries, freshness, way));
        }
    }

    @Override
    public <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply) {
        if (mayBeEmpty(feature)) {
            empty.serve(
                    feature, (run, way) -> run.run(Read.good(plan), way), () -> run(feature, plan, onReply), onReply);
        } else {
            runInGroup(feature, plan, onReply);
        }
    }

    /** Like {@link #run}, and creates the group even if the plan only reads. */
    public <S> void runInGroup(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply) {
        Runnable again = () -> runInGroup(feature, plan, onReply);
        if (!isEarly(feature, again, onReply)) {
            submissions().run(feature, plan, onReply);
        }
    }

    private boolean isEarly(Feature<?> feature, Runnable again, int count, Consumer<List<Reply>> onReplies) {
        return isEarly(feature, again, reply -> onReplies.accept(NodeReplies.repeated(count, reply)));
    }

    /** Defers or refuses a request, and returns true, if the node or its group is not ready. */
    private boolean isEarly(Feature<?> feature, Runnable again, Consumer<Reply> refusal) {
        if (!open) {
            callers.home().put(() -> refusal.accept(groups.starting(feature)));
            return true;
        }
        return submissions().isFounding(feature, again, refusal);
    }

    @Override
    public <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, Runnable onDone) {
        callPacked(feature, packed, () -> false, onDone);
    }

    @Override
    public <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, BooleanSupplier hasLeft, Runnable onDone) {
        Consumer<Reply> early = reply -> PackedCall.refuse(packed, reply, onDone);
        if (!isEarly(feature, () -> callPacked(feature, packed, hasLeft, onDone), early)) {
            submissions().submitPacked(feature, packed, this, hasLeft, onDone);
        }
    }

    Submissions submissions() {
        return new Submissions(groups, questions, forwarding);
    }

    @Override
    public <S> void ask(Feature<S> feature, Verb.Inquiry<S> inquiry, Consumer<Reply> onReply) {
        if (!open) {
            onReply.accept(groups.starting(feature));
        } else if (mayBeEmpty(feature)) {
            empty.serve(
                    feature,
                    (run, way) -> run.run(Read.good(inquiry), way),
                    () -> ask(feature, inquiry, onReply),
                    onReply);
        } else if (!submissions().isFounding(feature, () -> ask(feature, inquiry, onReply), onReply)) {
            ReplyWay<Reply> way = callers.home(onReply);
            way.attempt(() -> questions.ask(feature, inquiry, Freshness.NEWEST, way));
        }
    }

    @Override
    public <S> Watch watch(
            Feature<S> feature, Verb.Watching<S> watching, Request request, Consumer<List<Document>> onNews) {
        return WatchRun.start(this, feature, watching, request, onNews);
    }

    @Override
    public List<Tail> tails(Feature<?> feature) {
        return groups.of(feature).stream().<Tail>map(PartitionVerticle::ring).toList();
    }

    @Override
    public Relays uploads() {
        return relays;
    }

    private boolean mayBeEmpty(Feature<?> feature) {
        return open && !groups.home(feature).isThere();
    }

    /** Records a partition that is not hosted yet, so that refusals can name its failure. */
    public void expect(PartitionVerticle partition) {
        groups.expect(partition);
    }
}
