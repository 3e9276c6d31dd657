package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ids.GuardedBatch;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Begun;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.LocalTransfer;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.runs.SourceStepped;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.PlannedCommands;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The transfers of a JSON batch, which name accounts by id: words, and a {@linkplain LocalTransfer tail} for texts. A
 * transfer from the general reader also keeps its command record, which routes it.
 *
 * <pre>
 *   0 name of from        2 name of to          4 id          6 amount
 *   7 partition 32 | kind 16 | currency 16      8 handle of from   9 handle of to
 *   10 end of the tail, which begins at the end of the one before
 * </pre>
 *
 * <p>The partition is that of the destination, if it is another one; a record then has {@link #SEVERAL}.
 *
 * <p>The partition caches the handles between prefetching and deciding, and uses one only if its
 * account has the expected name.
 */
final class WrittenTransfers implements PackedItems<Wallets>, PlannedCommands<Wallets> {
    /** The memory of a transfer that becomes a record, in bytes; the others take less. */
    private static final int COMMAND_BYTES = 512;

    private static final int WORDS = 11;
    static final int FROM = 0;
    static final int TO = 2;
    private static final int ID = 4;
    static final int AMOUNT = 6;
    private static final int KIND = 7;
    private static final int FROM_HANDLE = 8;
    private static final int TO_HANDLE = 9;
    private static final int TAIL_END = 10;
    private static final int CURRENCY_MASK = 0xFFFF;
    private static final int KIND_SHIFT = 16;
    private static final int KIND_MASK = 0xFFFF;
    private static final int PARTITION_SHIFT = 32;
    private static final int NOTHING = 0;
    private static final int RECORD = 1;
    private static final int UUID = 2;
    private static final int TEXT = 3;

    private final int tenant;
    private final Catalog catalog;
    private final ItemTexts texts;
    private final ItemOutcomes outcomes;
    private final Map<Integer, Verb.Intent<Wallets>> records = new HashMap<>();
    private final Sink tails = new Sink(0);
    private long[] words;
    private int count;
    private short[] routes = {};
    private int[] rounds = {};

    /** The items that were answered before they were routed. */
    private final BitSet refused = new BitSet();

    /** Creates an empty batch for {@code tenant}. */
    WrittenTransfers(int tenant, Catalog catalog, ItemTexts texts, ItemOutcomes outcomes) {
        this.tenant = tenant;
        this.catalog = catalog;
        this.texts = texts;
        this.outcomes = outcomes;
        this.words = new long[outcomes.capacity() * WORDS];
    }

    void add(CommandId id, Id128 from, Id128 to, long amount, int currency, Note note) {
        pack(id.isUuid() ? UUID : TEXT, id, from, to, amount, currency);
        if (note.isEmpty()) {
            LocalTransfer.writeTail(id, tails);
        } else {
            LocalTransfer.writeTail(withoutNote(count - 1).with(note), tails);
        }
        endTail();
    }

    void add(Verb.Intent<Wallets> intent) {
        records.put(count, intent);
        Transfer transfer =
                intent.command() instanceof NotedTransfer noted ? noted.transfer() : (Transfer) intent.command();
        pack(
                RECORD,
                transfer.id(),
                transfer.from().name(),
                transfer.to().name(),
                transfer.amount(),
                transfer.currency());
        if (transfer.note().isEmpty()) {
            LocalTransfer.writeTail(transfer.id(), tails);
        } else {
            LocalTransfer.writeTail(transfer, tails);
        }
        endTail();
    }

    private void pack(int kind, CommandId id, Id128 from, Id128 to, long amount, int currency) {
        int at = next(kind);
        set(at + FROM, from);
        set(at + TO, to);
        set(at + ID, id.value());
        words[at + AMOUNT] = amount;
        words[at + KIND] |= currency;
    }

    private void endTail() {
        words[(count - 1) * WORDS + TAIL_END] = tails.length();
    }

    private int tailStart(int index) {
        return index == 0 ? 0 : tailEnd(index - 1);
    }

    private int tailEnd(int index) {
        return (int) word(index, TAIL_END);
    }

    void skip() {
        next(NOTHING);
        endTail();
    }

    private int next(int kind) {
        int at = count * WORDS;
        if (at == words.length) {
            words = Arrays.copyOf(words, at * 2);
        }
        words[at + KIND] = (long) kind << KIND_SHIFT;
        count++;
        return at;
    }

    private void set(int at, Id128 value) {
        words[at] = value.high();
        words[at + 1] = value.low();
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public int commandBytes() {
        return COMMAND_BYTES;
    }

    @Override
    public Optional<Plan<Wallets>> before(int partitions, int first) {
        GuardedBatch batch = new GuardedBatch();
        for (int index = 0; index < count && !catalog.striped().isEmpty(); index++) {
            if (kind(index) == RECORD && records.get(index).spread().isPresent()) {
                batch.add(index, record(index), records.get(index).route(), partitions);
            } else if (kind(index) > RECORD && catalog.isStriped(pair(index, FROM))) {
                Transfer transfer = transfer(index);
                batch.add(index, local(transfer), catalog.route(transfer), partitions);
            }
        }
        Chains chains = new Chains(this, partitions);
        return batch.isEmpty() && chains.isEmpty()
                ? Optional.empty()
                : Optional.of(any -> batch.claim(partitions, first, this::refuse)
                        .then(() -> chains.rounds())
                        .map(found -> {
                            rounds = found;
                            return Plan.OK;
                        }));
    }

    @Override
    public int round(int index) {
        return rounds.length == 0 ? 0 : rounds[index];
    }

    /** The index of the partition of a payer. */
    int home(int index, int partitions) {
        Route route = kind(index) == RECORD ? records.get(index).route().deciding() : Route.of(tenant, from(index));
        return route.partition(partitions).orElseThrow();
    }

    private void refuse(Answer answer, int index) {
        outcomes.answered(index, answer, false);
        refused.set(index);
    }

    @Override
    public int partition(int index, int partitions) {
        int kind = kind(index);
        if (kind == NOTHING || refused.get(index)) {
            return NOBODY;
        }
        if (partitions == 1) {
            return 0;
        }
        if (routes.length < count) {
            routes = new short[count];
            Arrays.fill(routes, (short) NOBODY);
        }
        if (routes[index] == NOBODY) {
            Route route = kind == RECORD ? records.get(index).route() : catalog.route(withoutNote(index));
            routes[index] = (short) route.partition(partitions).orElse(SEVERAL);
        }
        return routes[index];
    }

    @Override
    public int across(int index, int partitions, int first) {
        if (kind(index) == RECORD) {
            Verb.Intent<Wallets> intent = records.get(index).in(partitions, first);
            records.put(index, intent);
            words[index * WORDS + KIND] |= (long) SEVERAL << PARTITION_SHIFT;
            return intent.route().partition(partitions).orElse(SEVERAL);
        }
        long other =
                (long) first + Route.of(tenant, to(index)).partition(partitions).orElseThrow();
        words[index * WORDS + KIND] |= other << PARTITION_SHIFT;
        return Route.of(tenant, from(index)).partition(partitions).orElseThrow();
    }

    @Override
    public long touch(Wallets state, int index) {
        if (partition(index) == SEVERAL) {
            return record(index).touch(state);
        }
        Id128 source = pair(index, FROM);
        return state.touchName(source) ^ state.touchName(pair(index, TO)) ^ state.needId(source, pair(index, ID));
    }

    @Override
    public long touchBehind(Wallets state, int index) {
        if (partition(index) == SEVERAL) {
            return record(index).touchBehind(state);
        }
        int at = index * WORDS;
        long from = state.handleOf(pair(index, FROM));
        long to = state.handleOf(pair(index, TO));
        words[at + FROM_HANDLE] = from;
        words[at + TO_HANDLE] = to;
        return state.touchAccount(from) ^ state.touchAccount(to);
    }

    @Override
    public Optional<Event<Wallets>> usual(Wallets state, int index, Moment moment) {
        if (partition(index) != 0) {
            return kind(index) == RECORD ? Optional.empty() : usualAcross(state, index, moment);
        }
        if (kind(index) == RECORD
                && record(index) instanceof NotedTransfer noted
                && noted.transfer().note().reference().isPresent()) {
            return Optional.empty();
        }
        if (!view(state, index, FROM_HANDLE, FROM, state.debited())
                || !view(state, index, TO_HANDLE, TO, state.credited())) {
            return Optional.empty();
        }
        return state.local()
                .begin(word(index, ID), word(index, ID + 1), word(index, AMOUNT))
                .tail(tails.array(), tailStart(index), tailEnd(index))
                .decide(currency(index), moment);
    }

    private Optional<Event<Wallets>> usualAcross(Wallets state, int index, Moment moment) {
        boolean isUsual = view(state, index, FROM_HANDLE, FROM, state.debited())
                && Crossings.isUsual(
                        state,
                        id(index),
                        word(index, AMOUNT),
                        currency(index),
                        pair(index, TO),
                        partition(index),
                        moment);
        return isUsual
                ? Optional.of(state.crossing(transfer(index), false, partition(index), moment))
                : Optional.empty();
    }

    private boolean view(Wallets state, int index, int handle, int name, AccountView view) {
        return state.view(word(index, handle), view) && view.isNamed(pair(index, name));
    }

    @Override
    public Command<Wallets> command(int index) {
        if (kind(index) == RECORD) {
            return record(index);
        }
        Transfer transfer = transfer(index);
        int partition = partition(index);
        return partition == 0 ? local(transfer) : new TransferAcross(transfer, partition, true);
    }

    private static Command<Wallets> local(Transfer transfer) {
        return transfer.note().isEmpty() ? transfer : new NotedTransfer(transfer);
    }

    @Override
    public void logged(int index, Event<Wallets> event, Moment moment) {
        if (event instanceof SourceStepped step && step.isBeginning()) {
            outcomes.answered(index, new Answer.Accepted(Answer.Success.PENDING, new Begun(id(index), moment)), false);
            outcomes.stands(index, moment.partition(), moment.sequence());
        } else if (outcomes.keepsAnswers()) {
            outcomes.answered(index, ((LocalTransfer) event).answer(moment), false);
            outcomes.stands(index, moment.partition(), moment.sequence());
        } else {
            outcomes.done(index, moment);
        }
    }

    @Override
    public void answered(int index, Answer answer, boolean replayed) {
        outcomes.answered(index, answer, replayed);
    }

    @Override
    public void stands(int index, int partition, long sequence) {
        outcomes.stands(index, partition, sequence);
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return outcomes.answer(index).orElse(null) instanceof Unavailable unavailable
                ? Optional.of(unavailable.reason())
                : Optional.empty();
    }

    private Transfer transfer(int index) {
        return LocalTransfer.withNote(withoutNote(index), tails.array(), tailStart(index), tailEnd(index));
    }

    private Transfer withoutNote(int index) {
        return new Transfer(
                id(index),
                tenant,
                new AccountId(from(index), pair(index, FROM)),
                new AccountId(to(index), pair(index, TO)),
                word(index, AMOUNT),
                currency(index));
    }

    private Command<Wallets> record(int index) {
        return records.get(index).command();
    }

    private CommandId id(int index) {
        String text = kind(index) == TEXT ? texts.text(index, TransferPacking.ID) : "";
        return new CommandId(pair(index, ID), text);
    }

    private String from(int index) {
        return texts.text(index, TransferPacking.FROM);
    }

    private String to(int index) {
        return texts.text(index, TransferPacking.TO);
    }

    private int kind(int index) {
        return (int) (word(index, KIND) >>> KIND_SHIFT) & KIND_MASK;
    }

    private int partition(int index) {
        return (int) (word(index, KIND) >>> PARTITION_SHIFT);
    }

    private int currency(int index) {
        return (int) word(index, KIND) & CURRENCY_MASK;
    }

    Id128 pair(int index, int at) {
        return new Id128(word(index, at), word(index, at + 1));
    }

    long word(int index, int at) {
        return words[index * WORDS + at];
    }
}
