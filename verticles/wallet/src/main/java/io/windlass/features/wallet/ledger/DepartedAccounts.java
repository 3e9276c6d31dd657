package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.WordRows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The accounts that a split has given to other partitions, with the fields that the old events of this log need to be
 * read. A split leaves a row, a name and the texts of each. {@link #archive} moves them to {@link Wallets#lists}, where
 * a read may throw {@link io.windlass.kernel.table.RowNotFetchedException}. No rule reads them.
 *
 * <pre>
 *   row                  0 handle   1 {@link AccountRow#PACKED}   2 id reference   3 opened at   4 metadata reference
 *   profiles, by number  packed u64 | opened at u64 | id text
 *   metadata, by number  its bytes, if it has any
 *   list of its name     handle u64
 * </pre>
 */
final class DepartedAccounts {
    static final RowType<long[]> ROWS = new WordRows("departed-accounts", 1, 5, 0);

    private static final int PACKED = 1;
    private static final int ID_REFERENCE = 2;
    private static final int OPENED_AT = 3;
    private static final int METADATA_REFERENCE = 4;

    private static final Id128 PROFILES =
            Hashes.sha256Of128(new Sink(0).text("departed").toBytes());
    private static final Id128 METADATA =
            Hashes.sha256Of128(new Sink(0).text("departed-metadata").toBytes());

    /** Fewer accounts take less memory than their lists would. */
    private static final int DUE_MIN = 64;

    /** The accounts and the bytes of metadata that leave in one round, so that transfers hardly wait. */
    private static final int DUE_MAX = 4_096;

    private static final int DUE_BYTES = 1 << 20;
    private static final int BATCH_ROWS = 512;
    private static final int NEIGHBOURS_MAX = 4 * BATCH_ROWS;

    private final Rows<long[]> rows;
    private final Rows<AccountRow> accounts;
    private final Rows<AccountDetail> details;
    private final Rows<NamedRow> names;
    private final ByteStore bytes;
    private final AgeingLists lists;
    private final RowCursor detail = new RowCursor(AccountDetail.ROWS);
    private BitSet noted = new BitSet();

    /** The constant fields of a departed account. */
    private record Profile(long packed, long openedAtNanos, String id) {
        Id128 name() {
            return Wallets.name(AccountRow.tenant(packed), id);
        }
    }

    DepartedAccounts(TableSource source, AgeingLists lists) {
        this.lists = lists;
        this.bytes = source.bytes();
        this.rows = source.rows(ROWS);
        this.accounts = source.rows(AccountRow.ROWS);
        this.details = source.rows(AccountDetail.ROWS);
        this.names = source.rows(Wallets.NAMES);
    }

    /** Whether an account that was opened in this log is one of them. */
    boolean has(long handle) {
        return accounts.count() + 1 < accounts.nextNumber() && !accounts.contains(Key.of(handle));
    }

    /** Makes room for half of the accounts. */
    void reserve() {
        rows.reserve((int) (rows.count() + accounts.count() / 2));
    }

    /** Notes an account, whose rows the next {@link #dropRows} removes. */
    void add(AccountView account) {
        long handle = account.handle();
        details.seek(handle, detail);
        rows.add(new long[] {
            handle,
            account.row().word(AccountRow.PACKED),
            detail.word(AccountDetail.ID_REFERENCE),
            detail.word(AccountDetail.OPENED_AT),
            detail.word(AccountDetail.METADATA_REFERENCE)
        });
        noted.set((int) handle);
    }

    void dropRows() {
        accounts.retain(handle -> !noted.get((int) handle));
        details.retain(handle -> !noted.get((int) handle));
        noted = new BitSet();
    }

    /** The commands that archive the newest rows. Reads committed rows only. */
    Stream<Command<Wallets>> due() {
        List<Long> handles = new ArrayList<>();
        int count = rows.count() < DUE_MIN ? 0 : (int) rows.count();
        int metadataBytes = 0;
        for (int row = count - 1; row >= Math.max(0, count - DUE_MAX) && metadataBytes < DUE_BYTES; row--) {
            handles.add(rows.wordAt(row, 0));
            metadataBytes += text(rows.wordAt(row, METADATA_REFERENCE)).length;
        }
        return IntStream.iterate(0, from -> from < handles.size(), from -> from + BATCH_ROWS)
                .mapToObj(from -> List.copyOf(handles.subList(from, Math.min(handles.size(), from + BATCH_ROWS))))
                .map(batch -> new ArchivalCommand.ArchiveDeparted(batch, neighbours(batch)));
    }

    /** The present accounts that were opened just before departed ones, so that their texts lie in between. */
    private List<Long> neighbours(List<Long> handles) {
        List<Long> found = new ArrayList<>();
        for (long handle : handles) {
            LongStream.iterate(number(handle) - 1, number -> number > 0, number -> number - 1)
                    .map(accounts::keyOf)
                    .takeWhile(present -> present != Wallets.NOBODY)
                    .limit(NEIGHBOURS_MAX - found.size())
                    .forEach(found::add);
        }
        return List.copyOf(found);
    }

    boolean isInMemory(long handle) {
        return rows.contains(Key.of(handle));
    }

    void archive(long handle, long sequence) {
        Profile profile = read(handle);
        Id128 name = profile.name();
        lists.add(
                PROFILES,
                number(handle),
                new Sink(0).u64(profile.packed).u64(profile.openedAtNanos).text(profile.id),
                sequence);
        lists.add(name, 0, new Sink(0).u64(handle), sequence);
        byte[] metadata = take(rows.word(handle, METADATA_REFERENCE));
        if (metadata.length > 0) {
            lists.add(METADATA, number(handle), new Sink(0).raw(metadata), sequence);
        }

        bytes.remove(rows.word(handle, ID_REFERENCE));
        names.remove(Key.of(name));
        rows.remove(Key.of(handle));
    }

    /** Stores the texts of present accounts anew, which joins the gaps between them to whole free chunks. */
    void compact(List<Long> handles) {
        ArrayDeque<byte[]> texts = new ArrayDeque<>();
        for (long handle : handles) {
            texts.add(take(details.word(handle, AccountDetail.ID_REFERENCE)));
            texts.add(take(details.word(handle, AccountDetail.METADATA_REFERENCE)));
        }

        for (long handle : handles) {
            long id = store(texts.remove());
            long metadata = store(texts.remove());
            details.change(handle, (words, at) -> {
                words[at + AccountDetail.ID_REFERENCE] = id;
                words[at + AccountDetail.METADATA_REFERENCE] = metadata;
            });
        }
    }

    private long store(byte[] text) {
        return text.length == 0 ? 0 : bytes.add(text);
    }

    private byte[] take(long reference) {
        byte[] text = text(reference);
        if (reference != 0) {
            bytes.remove(reference);
        }
        return text;
    }

    private byte[] text(long reference) {
        return reference == 0 ? new byte[0] : bytes.get(reference);
    }

    /** The handle of any account, departed or not, or {@link Wallets#NOBODY}. */
    long handle(Id128 name) {
        return names.find(Key.of(name))
                .map(NamedRow::handle)
                .or(() -> lists.find(name, 0).map(entry -> entry.bytes().u64()))
                .orElse(Wallets.NOBODY);
    }

    /** The word of any account. */
    long packed(long handle) {
        return has(handle) ? read(handle).packed : accounts.word(handle, AccountRow.PACKED);
    }

    /** The id of any account, in UTF-8. */
    byte[] id(long handle) {
        return has(handle)
                ? read(handle).id.getBytes(StandardCharsets.UTF_8)
                : bytes.get(details.word(handle, AccountDetail.ID_REFERENCE));
    }

    /** The name of any account. */
    Id128 name(long handle) {
        return has(handle)
                ? read(handle).name()
                : new Id128(accounts.word(handle, AccountRow.NAME), accounts.word(handle, AccountRow.NAME + 1));
    }

    /** The metadata of any account. */
    Metadata metadata(long handle) {
        if (!has(handle)) {
            return Metadata.stored(bytes, details.word(handle, AccountDetail.METADATA_REFERENCE));
        }
        return isInMemory(handle)
                ? Metadata.stored(bytes, rows.word(handle, METADATA_REFERENCE))
                : lists.find(METADATA, number(handle))
                        .map(entry -> Metadata.read(entry.bytes()))
                        .orElse(Metadata.NONE);
    }

    /** The profile of a departed account, without references and the hash of its opening. */
    AccountProfile profile(long handle) {
        Profile profile = read(handle);
        return new AccountProfile(
                handle,
                profile.name(),
                AccountRow.tenant(profile.packed),
                AccountRow.currency(profile.packed),
                AccountKind.CODES.get(AccountRow.kindCode(profile.packed)),
                profile.openedAtNanos,
                0,
                0,
                0);
    }

    private Profile read(long handle) {
        return rows.find(Key.of(handle))
                .map(row -> new Profile(
                        row[PACKED], row[OPENED_AT], new String(bytes.get(row[ID_REFERENCE]), StandardCharsets.UTF_8)))
                .orElseGet(() -> {
                    Source entry =
                            lists.find(PROFILES, number(handle)).orElseThrow().bytes();
                    return new Profile(entry.u64(), entry.u64(), entry.text());
                });
    }

    private static long number(long handle) {
        return handle & ((1L << RowType.NUMBER_BITS) - 1);
    }
}
