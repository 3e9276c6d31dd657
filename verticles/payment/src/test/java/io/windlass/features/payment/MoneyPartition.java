package io.windlass.features.payment;

import io.windlass.base.wire.Sink;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.orders.PostedBalances;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.contract.Aged;
import io.windlass.kernel.feature.contract.Coverage;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Payments and the wallet on the tables of one partition, without log, disk or threads. Decisions
 * stay pending until {@link #commit}, and {@link #kill} loses them.
 */
public final class MoneyPartition {
    static final WalletFeature WALLET = wallet(ReservedPrefixes.NONE.moves());

    /** 2027-01-15T08:00:00Z. */
    static final long START_NANOS = 1_800_000_000_000_000_000L;

    public final Hosted<Payments> payments;
    public final Hosted<Wallets> wallet;
    private final Tables tables;
    private final Aged aged;
    private final List<Event<?>> log = new ArrayList<>();
    private final Map<Long, Moment> moments = new HashMap<>();
    private final List<Consumer<MoneyPartition>> replays = new ArrayList<>();
    private final List<Consumer<Sink>> writers = new ArrayList<>();
    private int committedCount;
    private int partition = 1;

    /** Whether outcomes log their fallback, as they do beside an older release. */
    boolean isUpgrading;

    /** The format of the log. Before format 5, the released rules decide, and events have no results. */
    public int format = FormatFeature.NEWEST;

    private long nowNanos = START_NANOS;

    MoneyPartition(PaymentFeature feature) {
        var types = new ArrayList<>(WALLET.tables());
        types.addAll(feature.tables());
        types.add(Forks.TABLE);
        tables = new Tables(types);
        aged = new Aged(tables.ageing());
        wallet = new Hosted<>(wallet(this::isMoving));
        payments = new Hosted<>(feature);
        commit();
    }

    private static WalletFeature wallet(OwnedAccounts.Moves moves) {
        return new WalletFeature(
                Map.of(),
                new ReservedPrefixes(List.of(Ledger.PREFIX), List.of(Ledger.PREFIX), PaymentOrder::companion, moves));
    }

    private boolean isMoving(TableSource source, int tenant, String accountId) {
        return PaymentOrder.moves(payments.committed.settings()).isDue(source, tenant, accountId);
    }

    /** A feature with its two views of the tables. */
    public final class Hosted<S> {
        final Feature<S> feature;
        final S committed;
        private final S decided;
        private final Map<String, Endpoint<S>> endpoints = new TreeMap<>();

        private Hosted(Feature<S> feature) {
            this.feature = feature;
            this.committed = feature.state(tables.committed());
            this.decided = feature.state(tables.decided());
            GenesisFeature.genesisOf(feature, decided).forEach(this::submit);
        }

        /** Finds an endpoint by its method and path. A feature builds its endpoints anew for each caller. */
        Endpoint<S> endpoint(String route) {
            if (endpoints.isEmpty()) {
                feature.endpoints().forEach(one -> endpoints.put(one.method() + " " + one.path(), one));
            }
            return Objects.requireNonNull(endpoints.get(route), route);
        }

        /** Decides a command; the answer is made on demand. */
        public Supplier<Answer> submit(Command<S> command) {
            tables.ageing().decided().clear();
            command.touch(decided);
            command.touchBehind(decided);
            aged.fetch(tables.ageing().decided());
            Outcome<S> outcome = aged.read(
                    tables.ageing().decided(),
                    () -> ComputingFeature.decide(
                            feature, isUpgrading ? 3 : format, command, decided, moment(log.size() + 1)));
            if (outcome instanceof Outcome.Answered<S> answered) {
                return answered::answer;
            }
            Outcome.Logged<S> logged = (Outcome.Logged<S>) outcome;
            List<Event<S>> events = isUpgrading && !logged.fallback().isEmpty() ? logged.fallback() : logged.events();
            if (events.stream().anyMatch(this::isTooNew)) {
                return () -> FormatFeature.TOO_NEW;
            }

            Moment first = moment(log.size() + 1);
            for (Event<S> event : events) {
                Hosted<?> owner = event.foreign().isPresent() ? wallet : this;
                owner.apply(event.foreign().orElse(event), moment(log.size() + 1));
            }

            int answering = new Outcome.Logged<>(events).answering();
            return () -> events.get(answering).answer(decided, first.after(answering));
        }

        private boolean isTooNew(Event<S> event) {
            return (isUpgrading || format < FormatFeature.NEWEST)
                    && event.foreign().isEmpty()
                    && feature.events().stream()
                            .filter(type ->
                                    type.number() == event.withoutResults().type())
                            .allMatch(type -> type.format() == FormatFeature.NEWEST);
        }

        @SuppressWarnings("unchecked")
        private void apply(Event<?> event, Moment moment) {
            log.add(event.withoutResults());
            moments.put(moment.sequence(), moment);
            writers.add(feature instanceof PaymentFeature ? sink -> PaymentLog.write(event, moment, sink) : sink -> {});
            replays.add(
                    other -> (feature instanceof PaymentFeature ? other.payments : other.wallet).apply(event, moment));
            ((Event<S>) event).evolve(decided, moment);
            Coverage.SUITE.applied(feature, event);
        }

        /** Reads the events that a question needs. */
        @SuppressWarnings("unchecked")
        Answer answer(Finding<S> finding) {
            if (finding instanceof Finding.Logged<S> logged) {
                Event<S> event = (Event<S>) log.get((int) logged.sequence() - 1);
                return answer(read(() -> logged.reader().read(committed, event, moments.get(logged.sequence()))));
            }
            return ((Finding.Found<S>) finding).answer();
        }

        /** Runs a reader of committed rows, also of those in files. */
        public <T> T read(Supplier<T> reader) {
            return aged.read(tables.ageing().committed(), () -> feature.read(committed, reader));
        }

        /** Runs assertions as {@link #read} runs a reader, so perhaps several times. */
        void check(Runnable assertions) {
            read(() -> {
                assertions.run();
                return true;
            });
        }

        SharedTable shared() {
            return SharingFeature.sharedOf(feature, committed);
        }

        private void sendTo(Hosted<?> receiver) {
            if (receiver.take(committed)) {
                Mail.taken(feature, committed, receiver.feature).forEach(this::submit);
            }
        }

        private boolean take(Object sender) {
            boolean isTaken = true;
            for (Command<S> message : Mail.to(feature, sender)) {
                isTaken &= !(submit(message).get() instanceof Unavailable);
            }
            return isTaken;
        }
    }

    /** Delivers the committed messages between the two features, once each way. */
    void carry() {
        payments.sendTo(wallet);
        wallet.sendTo(payments);
    }

    public void commit() {
        if (committedCount < log.size()) {
            tables.seal();
            tables.commit();
            committedCount = log.size();
            nowNanos += 1_000;
        }
    }

    /** A partition at the same time that has only the first {@code events} of the log. */
    MoneyPartition restored(PaymentFeature feature, int events) {
        MoneyPartition other = new MoneyPartition(feature);
        replays.subList(other.log.size(), events).forEach(replay -> replay.accept(other));
        other.nowNanos = nowNanos;
        other.commit();
        return other;
    }

    void kill() {
        tables.drop();
        writers.subList(committedCount, log.size()).clear();
        replays.subList(committedCount, log.size()).clear();
        log.subList(committedCount, log.size()).clear();
    }

    /** Lets time pass, decides the due commands, and returns the due requests to the outside. */
    List<Effect<Payments>> pass(long nanos) {
        nowNanos += nanos;
        payments.read(() -> OptionalParts.due(payments.feature, payments.committed, Deadlines.at(nowNanos)))
                .forEach(payments::submit);
        return payments.read(
                () -> OptionalParts.effects(payments.feature, payments.committed, Deadlines.at(nowNanos)).stream()
                        .map(one -> new Effect<>(one.id(), one.call(), one.then()))
                        .toList());
    }

    /** Moves the archive into files, and returns their number. */
    int age() {
        aged.age();
        return aged.files();
    }

    public <P> Answer survey(Survey<P> survey) {
        return read(cut -> survey.join(List.of(survey.part(cut, committedMoment()))));
    }

    /** The wallet's balance of an account of payments, such as {@code fees:USD}. */
    public long posted(String account) {
        return balance(Ledger.PREFIX + account);
    }

    long balance(String id) {
        return read(cut -> PostedBalances.of(cut, 0, Set.of(id)).getOrDefault(id, 0L));
    }

    private <T> T read(Function<Cut, T> reader) {
        Cut cut = tables.cut();
        T result = reader.apply(cut);
        cut.release();
        return result;
    }

    public List<Event<?>> log() {
        return log;
    }

    /** See {@link PaymentLog}. */
    public byte[] paymentLog() {
        Sink sink = new Sink(1_024);
        writers.forEach(writer -> writer.accept(sink));
        return sink.toBytes();
    }

    public long nowNanos() {
        return nowNanos;
    }

    /** Goes on as a child of a split, in a group of {@code partitions}. */
    void become(int child, int partitions) {
        partition = child;
        Fork fork = Fork.of(child, partitions, log.size());
        new Forks(tables.committed()).add(fork);
        WALLET.division().apply(WALLET.state(tables.committed()), tables.committed(), fork);
        SplittableFeature.divisionOf(payments.feature).apply(payments.committed, tables.committed(), fork);
        tables.settled();
    }

    /** The numbers of rows in those tables of payments that have some. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        payments.feature
                .tables()
                .forEach(type ->
                        counts.put(type.name(), tables.committed().rows(type).count()));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    long digest() {
        return tables.digest();
    }

    Moment committedMoment() {
        return moment(committedCount);
    }

    private Moment moment(long sequence) {
        return new Moment(partition, sequence, nowNanos);
    }
}
