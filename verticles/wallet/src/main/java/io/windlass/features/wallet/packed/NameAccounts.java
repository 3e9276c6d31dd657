package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.packed.ReadCommand;
import io.windlass.kernel.record.Message;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Asks for the ids of the accounts that packed transfers of another partition pay.
 *
 * <pre>
 *   command   tenant u32 | length u32 | handles, u64 each
 *   answer    for each handle: id text | name hash 16; only an empty text if it is unknown
 * </pre>
 *
 * @param handles little-endian; never changed
 */
@Message(value = 0x0151, format = ReadCommand.FORMAT)
public record NameAccounts(int tenant, ByteBuffer handles) implements WalletCommand, ReadCommand<Wallets> {
    private static final int USUAL_BYTES = 40;

    @Override
    public void write(Sink sink) {
        byte[] bytes = new byte[handles.capacity()];
        handles.get(0, bytes);
        sink.u32(tenant).u32(bytes.length).raw(bytes);
    }

    @Override
    public int bytes() {
        return USUAL_BYTES * (count() + 1);
    }

    @Override
    public OptionalInt chargedTenant() {
        return OptionalInt.empty();
    }

    @Override
    public Answer read(Wallets rows) {
        Sink names = new Sink(bytes());
        name(rows, names);
        return answer(names);
    }

    /** An account keeps its handle for ever, but one that is missing may be opened. */
    @Override
    public Optional<Answer> readLasting(Wallets committed) {
        Sink names = new Sink(bytes());
        return name(committed, names) ? Optional.of(answer(names)) : Optional.empty();
    }

    /** The bytes of a successful answer. */
    static byte[] names(Answer.Accepted answer) {
        String[] text = {""};
        answer.document().write(new PartialWriter() {
            @Override
            public void text(String name, String value) {
                text[0] = value;
            }
        });
        return Base64.getDecoder().decode(text[0]);
    }

    private int count() {
        return handles.capacity() / Long.BYTES;
    }

    /** Returns whether all handles are known. */
    private boolean name(Wallets rows, Sink names) {
        AccountView view = rows.credited();
        boolean hasAll = true;
        for (int i = 0; i < count(); i++) {
            long handle = handles.getLong(i * Long.BYTES);
            if (rows.view(handle, view) && view.tenant() == tenant) {
                names.blob(rows.idBytesOf(handle)).u128(view.name());
            } else {
                names.u16(0);
                hasAll = false;
            }
        }
        return hasAll;
    }

    private static Answer answer(Sink names) {
        String text = Base64.getEncoder().encodeToString(names.toBytes());
        return Answer.done(out -> out.text("names", text));
    }

    static NameAccounts of(int tenant, byte[] handles) {
        return new NameAccounts(tenant, ByteBuffer.wrap(handles).order(ByteOrder.LITTLE_ENDIAN));
    }

    static NameAccounts read(Source source) {
        return of(source.u32(), source.raw(source.u32()));
    }
}
