package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The optional details of a transfer, a capture or a group.
 *
 * <pre>
 *  description text | metadata | flags u8 (1 = reverses an amount, 2 = the remainder, 4 = details,
 *   8 = part, 16 = reference, 32 = sweep, 64 = forced, 128 = remark)
 *   | [if both 1 and 2 are set: these two flags again u8 | owner]
 *   | [flags u8 | id 16 | [id text] | amount u64 | [part 16]] | [day u32 | hold text | [reference text]] | [remark]
 * </pre>
 *
 * <p>Format 2 has no details and no part. Its logged requests keep their outcome when they are replayed.
 *
 * @param description free text, may be empty
 * @param metadata client-defined strings
 * @param original the payment that this one reverses
 * @param marks {@link #SWEEP}, {@link #FORCED} or 0
 * @param own the texts of one leg, beside those of its group
 */
public record Note(
        String description,
        Metadata metadata,
        Optional<Original> original,
        Optional<Details> details,
        @Since(4) int marks,
        @Since(4) Optional<Remark> own,
        @Since(6) Optional<TransferOwner> owner) {
    /** Marks a transfer of all that is available. */
    public static final int SWEEP = 32;

    /** Marks a reversal that neither the limit nor a freeze of its payer stops. */
    public static final int FORCED = 64;

    /** The format that details and parts came with. */
    public static final int FORMAT = 3;

    /** The note of a transfer that has none. */
    public static final Note NONE = new Note("", Metadata.NONE, Optional.empty());

    private static final Optional<Details> BLANK_DETAILS = Optional.of(new Details(Optional.empty(), ""));
    private static final int AMOUNT = 1;
    private static final int REST = 2;
    private static final int OWNED = AMOUNT | REST;
    private static final int DETAILS = 4;
    private static final int PART = 8;
    private static final int REFERENCE = 16;
    private static final int REMARK = 128;
    private static final int NO_DAY = Integer.MIN_VALUE;
    private static final int DATE_CHARS = 10;

    /**
     * The payment being reversed, whose source gets the money back.
     *
     * @param id its id
     * @param amount its amount in minor units, which caps all reversals together
     * @param isRest whether the request named no amount and so reverses the remainder
     * @param part identifies a capture or a leg, which its id and payer alone do not
     */
    public record Original(CommandId id, long amount, boolean isRest, Optional<Id128> part) {
        /** A single transfer. */
        public Original(CommandId id, long amount, boolean isRest) {
            this(id, amount, isRest, Optional.empty());
        }
    }

    /**
     * The fields of format 3.
     *
     * @param valueDate the date of the journal's entry, if it is not that of the booking
     * @param holdId the hold that the money comes from; empty if there is none
     */
    public record Details(
            Optional<LocalDate> valueDate,
            String holdId,
            @Since(4) Optional<String> reference) {
        public Details(Optional<LocalDate> valueDate, String holdId) {
            this(valueDate, holdId, Optional.empty());
        }
    }

    /** A note of format 3. */
    public Note(String description, Metadata metadata, Optional<Original> original, Optional<Details> details) {
        this(description, metadata, original, details, 0, Optional.empty(), Optional.empty());
    }

    /** A note without details. */
    public Note(String description, Metadata metadata, Optional<Original> original) {
        this(description, metadata, original, Optional.empty());
    }

    /** The description and the metadata of a request. */
    public static Note of(Request request) {
        return of(
                request.find(WalletFields.DESCRIPTION).orElse(""),
                request.find(WalletFields.METADATA).orElse(Metadata.NONE));
    }

    /** The note of a request. */
    public static Note of(String description, Metadata metadata) {
        return new Note(description, metadata, Optional.empty(), BLANK_DETAILS);
    }

    /**
     * The same for a single transfer. A sender who may set a value date can give it as {@code date}
     * in the metadata, which is where a note without details has it.
     *
     * @param accounts those that the sender has to operate; empty for all
     */
    public static Note ofTransfer(Request request, List<String> accounts) {
        Note note = of(request);
        if (!note.metadata.texts().containsKey("date")) {
            return note;
        }
        Note plain = new Note(note.description, note.metadata, Optional.empty());
        boolean mayDate = request.principal().may(Wallets.SYSTEM, Endpoint.Scope.OPERATE, accounts);
        return mayDate && plain.valueDate().isPresent() ? plain : note;
    }

    public boolean isEmpty() {
        return !hasText() && original.isEmpty() && details.isEmpty() && own.isEmpty() && owner.isEmpty();
    }

    /** Whether the client has written anything into it. */
    public boolean hasText() {
        return !description.isEmpty() || !metadata.isEmpty() || reference().isPresent();
    }

    public boolean hasDetails() {
        return details.isPresent();
    }

    /** Returns a copy with details and this value date. */
    public Note dated(Optional<LocalDate> day) {
        return new Note(
                description,
                metadata,
                original,
                Optional.of(new Details(day, holdId(), reference())),
                marks,
                own,
                owner);
    }

    /** Returns a copy with the value date of a request, if that has one. */
    public Note datedBy(Request request) {
        Optional<LocalDate> day = request.find(WalletFields.VALUE_DATE);
        return day.isEmpty() ? this : dated(day);
    }

    /** Returns a copy with details, for money that the hold {@code holdId} pays. */
    public Note paidBy(String holdId) {
        return new Note(
                description,
                metadata,
                original,
                Optional.of(new Details(valueDate(), holdId, reference())),
                marks,
                own,
                owner);
    }

    /** Returns a copy that reverses {@code reversed}. */
    public Note reversing(Optional<Original> reversed) {
        return new Note(description, metadata, reversed, details, marks, own, owner);
    }

    public Note marked(int newMarks) {
        return new Note(description, metadata, original, details, newMarks, own, owner);
    }

    public Note ownedBy(Optional<TransferOwner> newOwner) {
        return new Note(description, metadata, original, details, marks, own, newOwner);
    }

    public boolean is(int mark) {
        return (marks & mark) != 0;
    }

    /** Returns a copy for a leg with the texts {@code newOwn}. */
    public Note ofLeg(Optional<Remark> newOwn) {
        return newOwn.equals(own) ? this : new Note(description, metadata, original, details, marks, newOwn, owner);
    }

    /** The note as readers see a leg: each text that the leg has replaces that of its group. */
    public Note shown() {
        return own.map(leg -> new Note(
                        leg.description().isEmpty() ? description : leg.description(),
                        leg.metadata().isEmpty() ? metadata : leg.metadata(),
                        original,
                        details,
                        marks,
                        own,
                        owner))
                .orElse(this);
    }

    /** Completes the note of a leg with the texts of its {@code group}. */
    public Note within(Note group) {
        return group.hasDetails() ? group.reversing(original).paidBy(holdId()).ofLeg(own) : this;
    }

    /** Returns a copy with the reference of a request, if that has one. */
    public Note referenced(Request request) {
        return referenced(request.find(WalletFields.REFERENCE));
    }

    public Note referenced(Optional<String> reference) {
        return reference.isEmpty()
                ? this
                : new Note(
                        description,
                        metadata,
                        original,
                        Optional.of(new Details(valueDate(), holdId(), reference)),
                        marks,
                        own,
                        owner);
    }

    /** The client's text that finds the payment. */
    public Optional<String> reference() {
        return details.flatMap(Details::reference);
    }

    /** The reference of the hold behind one leg, which finds that leg too. */
    public Optional<String> ownReference() {
        return own.flatMap(Remark::reference);
    }

    /** The id of the hold that has paid; empty if there is none. */
    public String holdId() {
        return details.map(Details::holdId).orElse("");
    }

    /**
     * The value date. A note without details has it as {@code date} in the metadata.
     */
    public Optional<LocalDate> valueDate() {
        return details.isPresent()
                ? details.get().valueDate
                : day(metadata.texts().getOrDefault("date", ""));
    }

    /** Parses a date such as 2026-01-31. */
    static Optional<LocalDate> day(String text) {
        try {
            return text.length() == DATE_CHARS
                    ? Optional.of(LocalDate.parse(text)).filter(day -> day.getYear() > 0)
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Adds the fields in which it differs from the note of the {@code first} request with its id.
     */
    public void compare(Note first, Differences differs) {
        differs.compare("description", description, first.description).compare("metadata", metadata, first.metadata);
        differs.compare(Transfer.OPERATION, is(SWEEP), first.is(SWEEP)).compare("force", is(FORCED), first.is(FORCED));
        if (!original.map(Original::id).equals(first.original.map(Original::id))) {
            differs.add("transfer_id");
        }
        // A reversal inherits its reference, but had none before format 5.
        if (original.isEmpty()) {
            differs.compare("reference", reference(), first.reference());
        }
        if (hasDetails() && (first.hasDetails() || valueDate().isPresent())) {
            differs.compare("value_date", valueDate(), first.valueDate());
        }
    }

    /** Encodes this note into {@code sink}. */
    public void write(Sink sink) {
        sink.text(description);
        metadata.write(sink);
        int reversed = original.map(one -> (one.isRest ? REST : AMOUNT) | (one.part.isPresent() ? PART : 0))
                .orElse(0);
        sink.u8(reversed
                | (owner.isPresent() ? OWNED : 0)
                | (hasDetails() ? DETAILS : 0)
                | (reference().isPresent() ? REFERENCE : 0)
                | marks
                | (own.isPresent() ? REMARK : 0));
        owner.ifPresent(one -> one.write(sink.u8(reversed & OWNED)));
        original.ifPresent(one -> {
            Transfer.write(one.id, 0, sink);
            sink.u64(one.amount);
            one.part.ifPresent(sink::u128);
        });
        details.ifPresent(more -> sink.u32(
                        more.valueDate.map(day -> (int) day.toEpochDay()).orElse(NO_DAY))
                .text(more.holdId));
        if (reference().isPresent()) {
            sink.text(reference().orElseThrow());
        }
        own.ifPresent(remark -> remark.write(sink));
    }

    /** Writes what follows the description in a note {@linkplain #of(String, Metadata) of a request}. */
    public static void writeAfterDescription(Metadata metadata, Sink sink) {
        if (metadata.isEmpty()) {
            sink.u8(0);
        } else {
            metadata.write(sink);
        }
        sink.u8(DETAILS).u32(NO_DAY).u16(0);
    }

    /** Whether the encoded note at {@code at} has an original or an owner. */
    public static boolean isReversal(byte[] bytes, int at) {
        return (bytes[flagsAt(bytes, at)] & (AMOUNT | REST)) != 0;
    }

    /** Whether it has a {@link #valueDate}. The usual note is not decoded. */
    public static boolean isDated(byte[] bytes, int at) {
        int flags = flagsAt(bytes, at);
        if ((bytes[flags] & (AMOUNT | REST | DETAILS)) == DETAILS) {
            return LittleEndian.u32(bytes, flags + 1) != NO_DAY;
        }
        Source note = new Source(bytes);
        note.position(at);
        return read(note).valueDate().isPresent();
    }

    private static int flagsAt(byte[] bytes, int at) {
        int next = at + Short.BYTES + LittleEndian.u16(bytes, at);
        for (int texts = 2 * LittleEndian.u8(bytes, next++); texts > 0; texts--) {
            next += Short.BYTES + LittleEndian.u16(bytes, next);
        }
        return next;
    }

    /** Reads what {@link #write} wrote. */
    public static Note read(Source source) {
        String description = source.text();
        Metadata metadata = Metadata.read(source);
        int first = source.u8();
        boolean isOwned = (first & OWNED) == OWNED;
        int flags = isOwned ? (first & ~OWNED) | source.u8() : first;
        Optional<TransferOwner> owner = isOwned ? Optional.of(TransferOwner.read(source)) : Optional.empty();
        Optional<Original> original =
                (flags & (AMOUNT | REST)) == 0 ? Optional.empty() : Optional.of(original(flags, source));
        return new Note(
                description,
                metadata,
                original,
                (flags & DETAILS) == 0 ? Optional.empty() : Optional.of(details(flags, source)),
                flags & (SWEEP | FORCED),
                (flags & REMARK) == 0 ? Optional.empty() : Optional.of(Remark.read(source)),
                owner);
    }

    private static Details details(int flags, Source source) {
        Optional<LocalDate> day = Optional.of(source.u32())
                .filter(number -> number != NO_DAY)
                .map(number -> LocalDate.ofEpochDay(number));
        return new Details(
                day, source.text(), (flags & REFERENCE) == 0 ? Optional.empty() : Optional.of(source.text()));
    }

    private static Original original(int flags, Source source) {
        boolean hasText = source.u8() == 1;
        CommandId id = CommandId.read(source.u128(), hasText, source);
        return new Original(
                id,
                source.u64(),
                (flags & REST) != 0,
                (flags & PART) == 0 ? Optional.empty() : Optional.of(source.u128()));
    }
}
