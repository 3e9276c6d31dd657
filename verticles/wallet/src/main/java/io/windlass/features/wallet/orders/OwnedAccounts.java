package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The accounts of a partition that other systems own. */
public final class OwnedAccounts {
    /** Set in the handle that clients get for such an account. No other handle reaches it. */
    public static final long HANDLE_BIT = Stripes.HANDLE_BIT >> 1;

    public static final RecordTable<Long, OwnedAccount> ROWS =
            RecordTable.of("owned-accounts", Long.class, OwnedAccount.class);

    private final Records<Long, OwnedAccount> rows;

    /** An account and its owner.
     *
     * @param sinceNanos the time at which the owner has moved its money to another account; 0 if it never has
     */
    public record OwnedAccount(long handle, AccountOwner owner, long sinceNanos) {}

    /** The knowledge of owners about the money that they have yet to move out of their accounts. */
    public interface Moves {
        /** Reads the committed rows of the account's partition. */
        boolean isDue(TableSource tables, int tenant, String accountId);
    }

    /** The moves of one partition. */
    public record DueMoves(Moves moves, TableSource tables) {
        boolean has(int tenant, String accountId) {
            return moves.isDue(tables, tenant, accountId);
        }
    }

    public OwnedAccounts(TableSource source) {
        this.rows = ROWS.in(source);
    }

    public static OwnedAccounts of(Wallets state) {
        return state.part(OwnedAccounts.class);
    }

    public boolean has(long handle) {
        return rows.count() > 0 && rows.contains(handle);
    }

    /** The handle that a client's one stands for. That of an owned account must have had the bit, and so a guard. */
    public long reached(long handle) {
        return (handle & HANDLE_BIT) != 0 ? handle ^ HANDLE_BIT : has(handle) ? Wallets.NOBODY : handle;
    }

    public Optional<OwnedAccount> find(long handle) {
        return rows.find(handle);
    }

    /** Gives an account its owner. Only {@link Postings} decide it. */
    @Message(value = 0x0174, format = TransferOwner.FORMAT)
    public record ClaimAccount(OwnedAccount account) implements WalletCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return of(state).has(account.handle)
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new AccountClaimed(this));
        }
    }

    /** An account has an owner. */
    @Message(value = 0x01F4, format = TransferOwner.FORMAT)
    public record AccountClaimed(ClaimAccount cause) implements RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            of(state).rows.put(cause.account);
        }
    }
}
