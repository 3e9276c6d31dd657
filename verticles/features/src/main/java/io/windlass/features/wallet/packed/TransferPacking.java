package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Amounts;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Packing;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.rule.CommandId;
import java.util.Optional;

/**
 * Packs the transfers of a batch that have five valid required fields and at most a description. Other
 * items take the normal reader, which reports errors.
 */
public final class TransferPacking implements Packing<Wallets> {
    static final int FROM = WalletFields.OF_TRANSFER.indexOf(WalletFields.FROM);
    static final int TO = WalletFields.OF_TRANSFER.indexOf(WalletFields.TO);
    static final int ID = WalletFields.OF_TRANSFER.indexOf(WalletFields.TRANSACTION_ID);
    private static final int AMOUNT = WalletFields.OF_TRANSFER.indexOf(WalletFields.AMOUNT);
    private static final int CURRENCY = WalletFields.OF_TRANSFER.indexOf(WalletFields.CURRENCY);
    private static final int STRATEGY = WalletFields.OF_TRANSFER.indexOf(WalletFields.STRATEGY);
    private static final int WAIT = WalletFields.OF_TRANSFER.indexOf(WalletFields.WAIT);

    private static final int DESCRIPTION = WalletFields.OF_TRANSFER.indexOf(WalletFields.DESCRIPTION);
    private static final int METADATA = WalletFields.OF_TRANSFER.indexOf(WalletFields.METADATA);

    /** Shared by all batches: accounts recur, and hashing an id is as costly as parsing it. */
    private static final KeptNames NAMES = new KeptNames();

    /**
     * With more accounts than places, most entries would be evicted unread: each costs the collector more than a hash.
     */
    private static final int KEPT_EVERY = 16;

    private static final Optional<Note> NO_NOTE = Optional.of(Note.NONE);

    private final int tenant;
    private final boolean hasDetails;
    private final Catalog catalog;
    private final ItemTexts texts;
    private final WrittenTransfers transfers;
    private int misses;
    private String code = "";
    private Optional<Currency> currency = Optional.empty();

    public TransferPacking(Around around, ItemTexts texts, ItemOutcomes outcomes) {
        this.tenant = around.tenant();
        this.hasDetails = around.writes(Note.FORMAT);
        this.catalog = around.shared(Catalog.class);
        this.texts = texts;
        this.transfers = new WrittenTransfers(tenant, catalog, texts, outcomes);
    }

    @Override
    public boolean add() {
        if (texts.isSet(STRATEGY) || texts.isSet(WAIT) || texts.isSet(METADATA)) {
            return false;
        }
        CharSequence amount = texts.view(AMOUNT);
        Optional<Currency> known = currency(texts.view(CURRENCY));
        if (known.isEmpty()
                || !Amounts.isWellFormed(amount)
                || !(Amounts.positive("", amount, known.get()) instanceof Read.Good<Long> units)) {
            return false;
        }
        Optional<CommandId> id = id(texts.view(ID));
        Optional<Id128> from = name(FROM);
        Optional<Id128> to = name(TO);
        Optional<Note> note = note();
        if (note.isEmpty() || id.isEmpty() || from.isEmpty() || to.isEmpty() || from.equals(to)) {
            return false;
        }
        transfers.add(id.get(), from.get(), to.get(), units.value(), known.get().number());
        if (note.get().hasText()) {
            transfers.describeLast(note.get());
        }
        return true;
    }

    /** Empty if the description is not valid. */
    private Optional<Note> note() {
        if (texts.view(DESCRIPTION).isEmpty()) {
            return NO_NOTE;
        }
        return WalletFields.DESCRIPTION.read(texts.view(DESCRIPTION).toString()) instanceof Read.Good<String> text
                ? Optional.of(Note.of(text.value(), Metadata.NONE, hasDetails))
                : Optional.empty();
    }

    /** Parses a transaction id; a UUID needs no further validation. */
    private static Optional<CommandId> id(CharSequence words) {
        Optional<CommandId> uuid = CommandId.ofUuid(words);
        return uuid.isPresent() || !WalletFields.USUAL_ID.matches(words) ? uuid : Optional.of(CommandId.of(words));
    }

    /**
     * Returns the name hash of the account id in {@code field}; empty if the id needs the normal
     * reader.
     */
    private Optional<Id128> name(int field) {
        Optional<Id128> known = NAMES.find(tenant, texts, field);
        if (known.isPresent() || !WalletFields.USUAL_ID.matches(texts.view(field))) {
            return known;
        }
        String text = texts.view(field).toString();
        Id128 name = Wallets.name(tenant, text);
        if (misses++ % KEPT_EVERY == 0 || NAMES.hasRoom(texts, field)) {
            NAMES.keep(tenant, texts, field, name);
        }
        return Optional.of(name);
    }

    /** Looks up a currency, caching the last one because consecutive items usually share it. */
    private Optional<Currency> currency(CharSequence newCode) {
        if (!code.contentEquals(newCode)) {
            code = newCode.toString();
            currency = catalog.find(code);
        }
        return currency;
    }

    @Override
    public void add(Verb.Intent<Wallets> intent) {
        transfers.add(intent);
    }

    @Override
    public void skip() {
        transfers.skip();
    }

    @Override
    public PackedItems<Wallets> packed() {
        return transfers;
    }
}
