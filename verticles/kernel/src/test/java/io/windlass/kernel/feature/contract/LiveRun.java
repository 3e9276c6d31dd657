package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.CommittedViewFeature;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Tables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A test leader: it decides ahead of the commit through the pending layer, keeps the log as bytes,
 * and checks the invariants of every decision.
 *
 * @param <S> the state of the feature
 */
public final class LiveRun<S> {
    private static final long FIRST_NANOS = 1_800_000_000_000_000_000L;
    private static final long FRAME_NANOS = 1_000_003;

    /** The number of its partition. */
    static final int PARTITION = 1;

    private final Messages<S> messages;
    private final Feature<S> feature;
    private final Tables tables;
    final Aged aged;
    private final boolean ages;
    private final int partition;
    final S decided;
    private final S readOnly;
    final S committed;
    final EndpointIndex<S> endpoints;
    private Optional<SharedTable> published = Optional.empty();
    private final List<Entry> log = new ArrayList<>();
    private final ArrayDeque<Integer> sealed = new ArrayDeque<>();

    /** Gives the rule that decides a command, so that a test can log the events of an earlier release. */
    public UnaryOperator<Command<S>> rules = UnaryOperator.identity();

    /** Turns an event into another form of the same fact, as packed commands may. */
    public UnaryOperator<Event<S>> forms = UnaryOperator.identity();

    /** The format of the log, which chooses the rules of a {@link ComputingFeature}. */
    public int format = Integer.MAX_VALUE;

    /** The format that requests believe the cluster to write. */
    public int requestFormat = Integer.MAX_VALUE;

    private Optional<S> plain = Optional.empty();
    private int plainCount;
    private int committedCount;
    long time = FIRST_NANOS;
    long reads;
    private Optional<LiveRun<S>> neighbour = Optional.empty();
    private boolean replayed;
    private boolean fallsBack;

    /**
     * One logged event.
     *
     * @param type the message number
     * @param bytes its body
     * @param moment its position and time
     * @param answer the answer to its sender
     */
    public record Entry(int type, byte[] bytes, Moment moment, String answer) {}

    /** A run that has decided and committed the feature's genesis. */
    public LiveRun(Feature<S> feature) {
        this(feature, false, PARTITION);
    }

    /** Creates a run; with {@code ages}, rows of ageing tables leave memory after each commit. */
    LiveRun(Feature<S> feature, boolean ages, int partition) {
        this(feature, ages, partition, new Tables(feature.tables()));
    }

    LiveRun(Feature<S> feature, boolean ages, int partition, Tables tables) {
        this.partition = partition;
        this.ages = ages;
        this.feature = feature;
        this.endpoints = new EndpointIndex<>(feature);
        this.messages = new Messages<>(feature);
        this.tables = tables;
        this.aged = new Aged(tables.ageing());
        this.committed = feature.state(new ReadOnly(tables.committed()));
        this.decided = CommittedViewFeature.decidedStateOf(feature, tables.decided(), committed);
        this.readOnly = CommittedViewFeature.decidedStateOf(feature, new ReadOnly(tables.decided()), committed);
        GenesisFeature.genesisOf(feature, decided).forEach(this::submit);
        commitAll();
    }

    /** The tables, committed and pending. */
    public Tables tables() {
        return tables;
    }

    /** The decided state, its uncommitted part included. */
    public S decided() {
        return readOnly;
    }

    /** The log so far, the uncommitted part included. */
    public List<Entry> log() {
        return log;
    }

    /** The shared table that the edge would see. As on a node, it is copied anew when its version changes. */
    public SharedTable shared() {
        if (published.isEmpty() || published.get().number() != SharingFeature.sharedNumberOf(feature, committed)) {
            published = Optional.of(SharingFeature.sharedOf(feature, committed));
        }
        return published.get();
    }

    /** The commands that would bring another partition's shared tables up to date. */
    List<Command<S>> sharedChanges(long after) {
        return OptionalParts.sharedChanges(feature, committed, after);
    }

    /** An event as it is read back from the log. */
    public Event<S> event(Entry entry) {
        return messages.event(entry.type(), entry.bytes());
    }

    /** The name of an entry's event. */
    MessageType<Event<S>> type(Entry entry) {
        return messages.eventType(entry.type());
    }

    /** Whether outcomes with a fallback log that, as they do during an upgrade. */
    public void fallBack(boolean isUpgrading) {
        fallsBack = isUpgrading;
    }

    /** Decides a command and returns its answer. */
    public Answer submit(Command<S> command) {
        messages.roundTrip(command);
        replayed = false;
        long digest = tables.digest();
        Outcome<S> outcome = decide(command);
        Outcome<S> again = decide(command);
        assertEquals(digest, tables.digest(), "decide has changed committed rows");
        if (outcome instanceof Outcome.Logged<S> logged) {
            assertEquals(logged.events(), ((Outcome.Logged<S>) again).events(), "decide says another thing");
            Answer answer = logged.answer().orElse(log(logged));
            if (command instanceof IdempotentCommand<?>) {
                new Recalls<>(this).assertOnce(command, answer);
            }
            List<Event<S>> events = logged.events();
            return events.get(events.size() - 1).settled(committed, answer);
        }
        if (outcome instanceof Outcome.Recalled<S> recalled) {
            assertEquals(outcome, again, "decide says another thing the second time");
            Optional<Answer> mismatch = new Recalls<>(this).mismatch(command, recalled.sequence());
            replayed = mismatch.isEmpty();
            return mismatch.orElseGet(() -> new Recalls<>(this).first(recalled.sequence()));
        }
        Answer answer = ((Outcome.Answered<S>) outcome).answer();
        assertEquals(JsonText.of(answer), JsonText.of(answer), "a document changes");
        return answer;
    }

    /** Decides packed commands in one group, and returns how many were decided together; see {@link CheckedFrame}. */
    public int submit(PackedCommands<S> packed, int... group) {
        replayed = false;
        return new CheckedFrame<>(this, packed, group).decideAll();
    }

    /** A state of its own, which has applied the log's events as records, one at a time. */
    S plain() {
        plain = plain.or(() -> Optional.of(feature.state(new Tables(feature.tables()).committed())));
        log.subList(plainCount, log.size()).forEach(entry -> event(entry).evolve(plain.get(), entry.moment()));
        plainCount = log.size();
        return plain.get();
    }

    /** The outcome that a command would have now. */
    String preview(Command<S> command) {
        Outcome<S> outcome = decide(command);
        if (outcome instanceof Outcome.Logged<S> logged) {
            Event<S> last = logged.events().get(logged.events().size() - 1);
            String answer = JsonText.of(last.answer(readOnly, next()));
            return answer.substring(0, answer.indexOf(' '));
        }
        return outcome instanceof Outcome.Answered<S> answered ? JsonText.of(answered.answer()) : "recalled";
    }

    /** Whether the last submitted command was a duplicate that got its id's first answer. */
    boolean isReplayed() {
        return replayed;
    }

    /** The events that questions have read or passed over. */
    public long reads() {
        return reads;
    }

    /** Moves nearly all rows of ageing tables to files. */
    public void age() {
        aged.age();
    }

    /** Asks the committed rows. */
    public Answer ask(Question<S> question) {
        Moment now = committedCount == 0
                ? new Moment(partition, 0, FIRST_NANOS)
                : log.get(committedCount - 1).moment();
        aged.fetch(tables.ageing().committed(), () -> question.need(committed));
        Finding<S> finding = read(() -> question.ask(committed, now));
        while (finding instanceof Finding.Logged<S> || finding instanceof Finding.Traced<S>) {
            finding = aged.read(tables.ageing().committed(), new ReadLog<>(this, now).read(finding, committed));
        }
        return LastFinding.answer(finding);
    }

    public Feature<S> feature() {
        return feature;
    }

    /** Runs a plan and commits its commands, sometimes as if there were two partitions. */
    public Answer run(Plan<S> plan, UnaryOperator<Command<S>> way) {
        return Plans.runAlone(plan, this::ask, intent -> {
            boolean isAcross = intent.across().isPresent() && log.size() % 4 == 0;
            Answer answer = submit(
                    way.apply(isAcross ? intent.across().get().apply(RequestGenerator::place) : intent.command()));
            commitAll();
            return answer;
        });
    }

    /** Serves a request of the Redis protocol; a change in steps is committed step by step. */
    public Answer serve(Verb.Demand<S> demand) {
        if (demand instanceof Verb.Intent<S> intent) {
            return submit(intent.command());
        }
        if (demand instanceof Verb.Inquiry<S> inquiry) {
            return ask(inquiry);
        }
        return Plans.run(((Verb.Planned<S>) demand).plan(), List.of(this));
    }

    /** Runs the question of a request, with this as the only partition. */
    public Answer ask(Verb.Asking<S> asking) {
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            return ask(inquiry.question());
        }
        return Plans.run((Plan<S>) asking, List.of(this));
    }

    /** Surveys the committed rows of this one partition. */
    public <P> Answer survey(Survey<P> survey) {

        var cut = tables.cut();
        return ask((rows, now) -> new Finding.Found<>(survey.join(List.of(survey.part(cut, now)))));
    }

    /** Delivers the committed messages that this partition has sent to itself. */
    public void carry() {
        S state = feature.state(tables.committed());
        Mail.of(feature, state).forEach(this::submit);
        stepsFor(this).forEach(this::submit);
    }

    /** The committed steps of runs that {@code receiver} has not taken, each as a command. */
    public List<Command<S>> stepsFor(LiveRun<S> receiver) {
        Moment now = committedCount == 0 ? next() : log.get(committedCount - 1).moment();
        return Mail.steps(feature, committed, new ReadLog<>(this, now), receiver.readOnly, receiver.partition);
    }

    /** Advances time, then submits what is due here, at external services and in the neighbour. */
    public void pass(long nanos) {
        time += nanos;
        read(() -> Abroad.commands(this, committed, time)).forEach(this::submit);
        for (Errand<S> errand : OptionalParts.errands(feature, committed)) {
            neighbour = neighbour.or(() -> Optional.of(new LiveRun<>(feature)));
            neighbour.get().submit(errand.command());
            submit(errand.then());
        }
    }

    /** A second partition, which exists once this one has sent it a message. */
    Optional<LiveRun<S>> neighbour() {
        return neighbour;
    }

    /** Ends the open frame. */
    public void seal() {
        sealed.add(log.size());
        tables.seal();
        time += FRAME_NANOS;
    }

    /** Commits the oldest sealed frame, if there is one. */
    public void commit() {
        if (!sealed.isEmpty()) {
            committedCount = sealed.remove();
            tables.commit();
            if (ages) {
                aged.age();
            }
        }
    }

    /** Commits everything. */
    public void commitAll() {
        seal();
        while (!sealed.isEmpty()) {
            commit();
        }
    }

    /** Simulates a loss of leadership, which discards everything uncommitted. */
    public void drop() {
        tables.drop();
        sealed.clear();
        plain = Optional.empty();
        plainCount = 0;
        log.subList(committedCount, log.size()).clear();
        time += FRAME_NANOS;
    }

    /** Checks that every repeated command gets its first answer; returns the number of files. */
    int recallAll() {
        new Recalls<>(this).assertAll();
        return aged.files();
    }

    private Outcome<S> decide(Command<S> command) {
        aged.fetch(tables.ageing().decided(), () -> {
            command.touch(readOnly);
            command.touchBehind(readOnly);
        });
        Outcome<S> outcome = aged.read(
                tables.ageing().decided(),
                () -> ComputingFeature.decide(feature, format, rules.apply(command), readOnly, next()));
        return fallsBack
                        && outcome instanceof Outcome.Logged<S> logged
                        && !logged.fallback().isEmpty()
                ? new Outcome.Logged<>(logged.fallback(), List.of(), logged.answer())
                : outcome;
    }

    <T> T read(Supplier<T> reader) {
        return aged.read(tables.ageing().committed(), () -> feature.read(committed, reader));
    }

    Moment next() {
        return new Moment(partition, log.size() + 1L, time);
    }

    private Answer log(Outcome.Logged<S> logged) {
        Answer last = Answer.done(out -> {});
        List<Event<S>> events = logged.events();
        int decidedAgain = 0;
        for (int i = 0; i < events.size(); i++) {
            Event<S> event = forms.apply(events.get(i));
            if (i == decidedAgain) {
                Outcome<S> again = decide(event.cause(readOnly));
                decidedAgain += Causes.check(again, events.subList(i, events.size()));
            }
            Moment moment = next();
            byte[] bytes = messages.roundTrip(event.compact());
            assertEquals(events.get(i), event.compact().expanded(readOnly), "the compact form loses something");
            event.evolve(decided, moment);
            Coverage.SUITE.applied(feature, event.compact());
            last = event.answer(readOnly, moment);
            log.add(new Entry(event.compact().type(), bytes, moment, JsonText.of(last)));
        }
        return last;
    }
}
