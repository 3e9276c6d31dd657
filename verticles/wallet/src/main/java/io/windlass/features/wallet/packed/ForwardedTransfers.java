package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.ItemCodec;
import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The transfers at {@code indexes} on their way to the leader of their partition, and their outcomes.
 *
 * <pre>
 *   items     tenant u32 | keeps answers u8 | count u32 | each: see {@link TransferWords#write}
 *   outcome   0 | partition u32 | sequence u64
 *             1 | partition u32 | sequence u64 | time u64 | from balance u64 | to balance u64 | scale u8
 *             2 | any other reply
 * </pre>
 */
record ForwardedTransfers(TransferWords items, ItemOutcomes outcomes, int[] indexes) implements ItemCodec {
    private static final int DONE = 0;
    private static final int SETTLED = 1;
    private static final int OTHER = 2;

    @Override
    public void writeItems(Sink sink) {
        sink.u32(items.tenant).u8(outcomes.keepsAnswers() ? 1 : 0).u32(indexes.length);
        for (int index : indexes) {
            items.write(index, sink);
        }
    }

    static WrittenTransfers readItems(Catalog catalog, Source source) {
        int tenant = source.u32();
        boolean keepsAnswers = source.u8() != 0;
        int count = source.u32();
        TransferWords items = new TransferWords(tenant, new ItemTexts(WalletFields.OF_TRANSFER.size(), count), count);
        ItemOutcomes outcomes = new ItemOutcomes(count);
        if (keepsAnswers) {
            outcomes.keepAnswers();
        }
        for (int i = 0; i < count; i++) {
            items.read(source);
            outcomes.add();
        }
        return new WrittenTransfers(items, catalog, outcomes);
    }

    @Override
    public void writeOutcomes(Sink sink, IntConsumer other) {
        for (int index : indexes) {
            Optional<Answer> answer = outcomes.answer(index);
            if (answer.isEmpty()) {
                sink.u8(DONE).u32(outcomes.partition(index)).u64(outcomes.sequence(index));
            } else if (!outcomes.isReplayed(index)
                    && answer.get() instanceof Answer.Accepted accepted
                    && accepted.document() instanceof Settled settled) {
                Moment moment = settled.moment();
                sink.u8(SETTLED).u32(moment.partition()).u64(moment.sequence()).u64(moment.timeNanos());
                sink.u64(settled.from()).u64(settled.to()).u8(settled.scale());
            } else {
                sink.u8(OTHER);
                other.accept(index);
            }
        }
    }

    @Override
    public void readOutcomes(Source source, IntConsumer other) {
        for (int index : indexes) {
            switch (source.u8()) {
                case DONE -> outcomes.done(index, new Moment(source.u32(), source.u64(), 0));
                case SETTLED -> readSettled(index, source);
                default -> other.accept(index);
            }
        }
    }

    private void readSettled(int index, Source source) {
        Moment moment = new Moment(source.u32(), source.u64(), source.u64());
        Settled settled = new Settled(items.id(index), source.u64(), source.u64(), moment, source.u8());
        outcomes.answered(index, Answer.done(settled), false);
        outcomes.stands(index, moment.partition(), moment.sequence());
    }
}
