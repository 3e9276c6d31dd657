package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.rule.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The partitions of a feature with the work that a node does for them: timers, jobs and messages. */
public final class RunningGroup<S> {
    /** The exchanges between partitions that a request waits for. */
    private static final int HOPS = 3;

    private final Feature<S> feature;
    private final CalledGroup<S> group;
    private final List<Endpoint<S>> endpoints;

    public RunningGroup(Feature<S> feature, int partitions) {
        this.feature = feature;
        this.endpoints = feature.endpoints();
        this.group = CalledGroup.of(feature, partitions);
    }

    public List<Endpoint<S>> endpoints() {
        return endpoints;
    }

    public List<LiveRun<S>> partitions() {
        return group.partitions();
    }

    /** Everything that a node would keep in memory: the feature, its tables, states and views. */
    public List<?> memory() {
        return partitions().stream()
                .map(run -> List.of(feature, run.tables(), run.decided, run.decided(), run.committed))
                .toList();
    }

    public Instant now() {
        return Instant.ofEpochSecond(0, partitions().get(0).time);
    }

    public Answer call(Endpoint<S> endpoint, Map<String, Object> raw) {
        Request request = good(ReadRequest.read(0, partitions().get(0).shared(), endpoint.fields(), raw));
        if (endpoint.verb() instanceof Verb.Submit<S> submit) {
            return submit(good(submit.reader().read(request)));
        }
        return endpoint.verb() instanceof Verb.Run<S> run
                ? run(good(run.reader().read(request)))
                : group.ask(good(((Verb.Ask<S>) endpoint.verb()).reader().read(request)));
    }

    /** Serves a command of the Redis protocol. */
    public Answer redis(List<String> words) {
        var line = new RespBatch.Line(words.get(0), words.subList(1, words.size()));
        Map<Integer, RespBatch.Served> served = new TreeMap<>();
        RespBatch batch = new RespBatch(0, List.of(""), List.of(), List.of(line));
        Answer answer =
                run(((RespFeature<S>) feature).respPlanner().orElseThrow().serve(new NoTables(), batch, true, served));
        return served.values().stream()
                .map(RespBatch.Served::answer)
                .findFirst()
                .orElse(answer);
    }

    private Answer run(Plan<S> plan) {
        return Plans.run(plan.begin(partitions().size()), group, this::submit);
    }

    private Answer submit(Verb.Intent<S> wanted) {
        Verb.Intent<S> intent = wanted.in(partitions().size(), LiveRun.PARTITION);
        if (intent.spread().isPresent()
                && (partitions().size() > 1 || intent.command().isAlwaysPlanned())) {
            return run(intent.spread().get().apply(LiveRun.PARTITION));
        }
        Answer answer = group.submit(intent);
        for (int hop = 0; partitions().size() > 1 && hop < HOPS; hop++) {
            pass(Duration.ZERO);
        }
        return answer;
    }

    /** Advances time, and does the work that is due. */
    public void pass(Duration time) {
        for (LiveRun<S> run : partitions()) {
            DueWork<S> work = new DueWork<>(run);
            work.pass(time);
            work.runJob();
            for (Errand<S> errand : OptionalParts.errands(feature, run.committed)) {
                group.submit(new Verb.Intent<>(errand.to(), errand.command()));
                group.submit(new Verb.Intent<>(errand.from(), errand.then()));
            }
        }
        carry();
    }

    @SuppressWarnings("unchecked")
    private void carry() {
        for (LiveRun<S> sender : partitions()) {
            for (LiveRun<S> receiver : partitions()) {
                if (sender.decided instanceof ChannelState state) {
                    var from = (LiveRun<ChannelState>) sender;
                    var to = (LiveRun<ChannelState>) receiver;
                    Mail.carry(from.feature(), state, to.next().partition(), from::submit, to::submit);
                    sender.stepsFor(receiver).forEach(receiver::submit);
                    partitions().forEach(LiveRun::commitAll);
                }
            }
        }
    }

    /** Delivers the messages for another feature to its first partition. */
    public <R> void sendTo(RunningGroup<R> other) {
        LiveRun<R> receiver = other.partitions().get(0);
        for (LiveRun<S> sender : partitions()) {
            for (Command<R> message : Mail.to(other.feature, sender.decided)) {
                receiver.submit(message);
                receiver.commitAll();
            }
            for (Command<S> receipt : Mail.taken(feature, sender.decided, other.feature)) {
                sender.submit(receipt);
                sender.commitAll();
            }
        }
    }

    private static <T> T good(Read<T> read) {
        assertInstanceOf(Read.Good.class, read, read::toString);
        return ((Read.Good<T>) read).value();
    }
}
