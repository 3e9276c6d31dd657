package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.accounts.ChooseStripes;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.holds.GroupPart;
import io.windlass.features.wallet.holds.HoldClaim;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.Conformance;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A wallet in four partitions whose messages move when a test says so. */
public final class PartitionedWallet {
    static final int PARTITIONS = 4;

    private final WalletFeature feature = new WalletFeature(
            Map.of(),
            new ReservedPrefixes(
                    List.of("hotel:", "payments:"), List.of(), any -> Optional.empty(), ReservedPrefixes.NONE.moves()));

    /** Every state follows its tables for ever, so one serves all deliveries of a partition. */
    private final Map<LiveRun<Wallets>, Wallets> senders = new HashMap<>();

    private CalledGroup<Wallets> group;
    private int partitions;
    private int first = 1;
    private UnaryOperator<Command<Wallets>> sent = UnaryOperator.identity();
    private long arrivalNanos;
    private boolean writesDetails = true;
    private Optional<SharedTable> oldCatalog = Optional.empty();

    public PartitionedWallet() {
        this(PARTITIONS);
    }

    /** A wallet with another number of partitions, to compare it with. */
    public PartitionedWallet(int partitions) {
        this.partitions = partitions;
        this.group = CalledGroup.of(feature, partitions);
    }

    /**
     * Whether the edge works as in a cluster that writes format 3, or as 14b101a8 did: without
     * claims.
     */
    public void writeDetails(boolean isNew) {
        writesDetails = isNew;
        crossInRuns(isNew);
    }

    /** Whether transfers cross as format 3 logs them, or as format 2 does. */
    public PartitionedWallet crossInRuns(boolean isNew) {
        group.partitions().forEach(run -> run.fallBack(!isNew));
        return this;
    }

    /** Turns the commands of further requests into those that an earlier release made of them. */
    void sendAs(UnaryOperator<Command<Wallets>> older) {
        sent = older;
    }

    /** The id of the customer in a partition, from 1. */
    public static String in(int partition) {
        return Slots.idIn(0, partition - 1, PARTITIONS);
    }

    /** The partition of an id, from 1. */
    public static int home(String id) {
        return 1 + Slots.partitionIndex(Slots.of(0, id), PARTITIONS);
    }

    /** Opens the striped account bank, and a customer with 10.00 in each partition. */
    public PartitionedWallet funded() {
        open("bank", "external");
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            open(in(partition), "customer");
            transfer("fund-" + partition, "bank", in(partition), "10.00");
        }
        return this;
    }

    public String open(String id, String kind, Object... more) {
        return call("PUT /v1/accounts/{account_id}", Map.of("account_id", id, "kind", kind, "currency", "USD"), more);
    }

    public String transfer(String id, String from, String to, String amount, Object... more) {
        return call("POST /v1/transfers", order(id, from, to, amount), more);
    }

    public static Map<String, Object> order(String id, String from, String to, String amount) {
        return Map.of(
                "transaction_id", id, "from_account", from, "to_account", to, "amount", amount, "currency", "USD");
    }

    /** Places a hold; with "" as {@code to} a capture has to name the receiver. */
    public String hold(String id, String from, String to, String amount, Object... more) {
        Map<String, Object> fields = new HashMap<>(order(id, from, to, amount));
        fields.remove("to_account", "");
        return call("POST /v1/holds", fields, more);
    }

    public String onHold(String action, String hold, String from, String id, Object... more) {
        return call(
                "POST /v1/holds/{hold_id}/" + action,
                Map.of("hold_id", hold, "from_account", from, "transaction_id", id),
                more);
    }

    public String findHold(String hold, String from) {
        return call("GET /v1/holds/{hold_id}", Map.of("hold_id", hold, "from_account", from));
    }

    public String group(String id, Object... legs) {
        return call("POST /v1/transfers/group", Map.of("transaction_id", id, "legs", List.of(legs)));
    }

    /** Sends a group, carries all messages, and returns its outcome. */
    public String finish(String id, Object... legs) {
        group(id, legs);
        carryAll();
        return group(id, legs);
    }

    /**
     * Carries all messages. Fails if anything is in transit then, if the books are uneven, or if
     * the log of a partition leads to other rows than it has.
     */
    public void checkRest() {
        carryAll();
        has(call("GET /v1/audit/in-transit", Map.of()), "'total':0");
        has(call("GET /v1/audit/trial-balance", Map.of()), "'balanced':true", "'in_transit':'0.00'");
        has(call("GET /v1/balances/sum", Map.of("prefix", "none")), "'sums':[]");
        for (LiveRun<Wallets> run : group.partitions()) {
            assertEquals(0, GroupPart.ROWS.in(run.tables().committed()).count());
            assertEquals(0, HoldClaim.ROWS.in(run.tables().committed()).count());
            assertEquals(
                    run.tables().digest(), SplitRuns.replayed(run, partitions).digest());
        }
    }

    public String act(String id, String action, Object... more) {
        return call("POST /v1/accounts/{account_id}/" + action, Map.of("account_id", id), more);
    }

    /** Reads the account, or {@code path} below it. */
    public String read(String id, String path, Object... more) {
        return call("GET /v1/accounts/{account_id}" + path, Map.of("account_id", id), more);
    }

    /** Fails unless an account has these sums. */
    public void stands(String id, String posted, String held, String incoming) {
        has(read(id, ""), "'posted':'%s','held':'%s','incoming':'%s'".formatted(posted, held, incoming));
    }

    /** Fails unless an answer contains all parts, in which ' stands for a double quote. */
    public static void has(String answer, String... parts) {
        for (String part : parts) {
            assertTrue(answer.contains(part.replace('\'', '"')), () -> answer + " lacks " + part);
        }
    }

    public String call(String endpoint, Map<String, Object> fields, Object... more) {
        return JsonText.of(answer(endpoint, fields, more));
    }

    public Answer answer(String endpoint, Map<String, Object> fields, Object... more) {
        Map<String, Object> raw = new HashMap<>(fields);
        for (int i = 0; i < more.length; i += 2) {
            raw.put((String) more[i], more[i + 1]);
        }
        Endpoint<Wallets> found = feature.endpoints().stream()
                .filter(one -> endpoint.equals(one.method() + " " + one.path()))
                .findFirst()
                .orElseThrow();
        SharedTable catalog = oldCatalog.orElseGet(at(1)::shared);
        Request request = good(ReadRequest.read(0, catalog, found.fields(), raw));
        return Conformance.checked(found, serve(found, ((ReadRequest) request).arrivingAt(arrivalNanos)));
    }

    private Answer serve(Endpoint<Wallets> found, Request request) {
        if (found.verb() instanceof Verb.Submit<Wallets> submit) {
            return submit(good(submit.reader().read(request)));
        }
        if (found.verb() instanceof Verb.Run<Wallets> run) {
            return Plans.run(good(run.reader().read(request)).begin(partitions), group, this::submit);
        }
        if (found.verb() instanceof Verb.Scan<Wallets> scan) {
            return scan.plan()
                    .apply(request)
                    .map(group::ask)
                    .orElseGet(() -> survey(scan.survey().apply(request)));
        }
        return group.ask(good(((Verb.Ask<Wallets>) found.verb()).reader().read(request)));
    }

    private Answer submit(Verb.Intent<Wallets> wanted) {
        Verb.Intent<Wallets> intent = wanted.in(partitions, first);
        int partition = 1 + intent.route().partition(partitions).orElseThrow();
        if (intent.route().isShared()) {
            return share(intent.command());
        }
        boolean isOfAccount = intent.command() instanceof OpenAccount
                || intent.command() instanceof ChooseStripes
                || intent.command() instanceof AccountCommand;
        if (intent.spread().isEmpty()
                || (partitions == 1 && !intent.command().isAlwaysPlanned())
                || !(isOfAccount || writesDetails)) {
            return submit(partition, sent.apply(intent.command()));
        }
        return Plans.run(intent.spread().get().apply(first).begin(partitions), group, routed -> {
            Answer answer =
                    routed.command() instanceof ClaimIds && !writesDetails ? FormatFeature.TOO_NEW : submit(routed);
            if (isOfAccount) {
                carryAll();
            }
            return answer;
        });
    }

    private Answer share(Command<Wallets> change) {
        Answer answer = submit(1, change);
        for (int partition = 2; partition <= partitions; partition++) {
            for (Command<Wallets> missing :
                    feature.sharedChanges(committed(1), at(partition).shared().number())) {
                submit(partition, missing);
            }
        }
        return answer;
    }

    /** Decides and commits a command; the clocks of all partitions go on together. */
    public Answer submit(int partition, Command<Wallets> command) {
        Answer answer = at(partition).submit(command);
        group.partitions().forEach(LiveRun::commitAll);
        return answer;
    }

    private <P> Answer survey(Survey<P> survey) {
        return survey.join(group.partitions().stream()
                .map(run -> survey.part(
                        run.tables().cut(), run.log().get(run.log().size() - 1).moment()))
                .toList());
    }

    /** Carries the messages from one partition to another; false if there were none. */
    public boolean carry(int from, int to) {
        List<Command<Wallets>> steps = at(from).stepsFor(at(to));
        steps.forEach(step -> submit(to, step));
        boolean hasMessages = Mail.carry(
                feature,
                senders.computeIfAbsent(at(from), run -> committed(from)),
                first + to - 1,
                note -> submit(from, note),
                message -> submit(to, message));
        return hasMessages || !steps.isEmpty();
    }

    /**
     * Carries messages until none is left, but for those from and to the partitions {@code away}.
     */
    public void carryAll(Integer... away) {
        List<Integer> there = IntStream.rangeClosed(1, partitions)
                .boxed()
                .filter(one -> !List.of(away).contains(one))
                .toList();
        boolean hasCarried = true;
        while (hasCarried) {
            hasCarried = false;
            for (int from : there) {
                for (int to : there) {
                    hasCarried |= carry(from, to);
                }
                hasCarried |= resumeTries(from);
            }
        }
    }

    private boolean resumeTries(int partition) {
        List<Command<Wallets>> due = new ArrayList<>();
        if (DeferredTry.ROWS.in(at(partition).tables().committed()).count() > 0) {
            DeferredTry.due(committed(partition), Deadlines.at(0), due::add);
        }
        due.forEach(command -> submit(partition, command));
        return !due.isEmpty();
    }

    /** Doubles the partitions. Methods still count them from 1. */
    public void split() {
        carryAll();
        group = SplitRuns.split(group);
        partitions *= 2;
        first = Lineage.in(Lineage.generation(first) + 1, first);
    }

    /** Opens so many accounts that the children of two splits archive them. */
    void crowd() {
        IntStream.range(0, 400 * partitions).forEach(i -> open("idle-" + i, "customer"));
    }

    /** Moves the departed accounts of all partitions to their lists. */
    void archiveDeparted() {
        for (int partition = 1; partition <= partitions; partition++) {
            List<Command<Wallets>> due;
            do {
                due = ArchivalCommand.due(committed(partition)).toList();
                due.forEach(at(partition)::submit);
                at(partition).commitAll();
            } while (!due.isEmpty());
        }
    }

    /** Moves ids and lists to files. No split can follow. */
    void age() {
        group.partitions().forEach(LiveRun::age);
    }

    /** Lets time pass, with what becomes due. */
    public void pass(Duration time) {
        for (LiveRun<Wallets> run : group.partitions()) {
            run.pass(time.toNanos());
            run.commitAll();
        }
    }

    /** Lets later requests arrive at this time, in place of 1970. */
    public void arriveAt(Instant time) {
        arrivalNanos = Duration.between(Instant.EPOCH, time).toNanos();
    }

    /** From now on the edge learns of no new striped account. */
    public void stopLearning() {
        oldCatalog = Optional.of(at(1).shared());
    }

    void useCatalog(SharedTable catalog) {
        oldCatalog = Optional.of(catalog);
    }

    /** The edge knows all striped accounts again. */
    public void learn() {
        oldCatalog = Optional.empty();
    }

    Wallets committed(int partition) {
        return new WalletState(at(partition).tables().committed());
    }

    public LiveRun<Wallets> at(int partition) {
        return group.partitions().get(partition - 1);
    }

    private static <T> T good(Read<T> read) {
        if (read instanceof Read.Good<T> good) {
            return good.value();
        }
        throw new AssertionError(read);
    }
}
