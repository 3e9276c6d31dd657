package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.record.Property;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Optional;

/** A request that changes an existing account. */
interface AccountEdit {
    AccountRequest account();

    Optional<Long> ifVersion();

    AccountCommand command(AccountCommand.Target target);

    /** The version that the account must have. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(min = 1, example = "1")
    @interface Version {}

    /** The reason for a change. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(max = 200, example = "lost card")
    @interface Reason {}

    record FreezeRequest(
            AccountRequest account,
            @Property Direction direction,
            @Reason Optional<String> reason,
            @Version Optional<Long> ifVersion)
            implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.FreezeAccount(target, direction, reason.orElse(""));
        }
    }

    record UnfreezeRequest(
            AccountRequest account,
            @Reason Optional<String> reason,
            @Version Optional<Long> ifVersion) implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.UnfreezeAccount(target, reason.orElse(""));
        }
    }

    record CloseRequest(AccountRequest account, @Version Optional<Long> ifVersion) implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.CloseAccount(target);
        }
    }

    record LimitRequest(
            AccountRequest account,

            @Property(type = Amounts.Text.class, example = "50.00")
            String overdraftLimit,

            @Version Optional<Long> ifVersion)
            implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.SetLimit(target, overdraftLimit);
        }
    }

    record CustomerRequest(AccountRequest account, @Version Optional<Long> ifVersion) implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.MakeCustomer(target);
        }
    }

    record MetadataRequest(
            AccountRequest account,

            @Property(type = WalletFields.MetadataType.class, example = "{\"team\":\"red\"}")
            Metadata metadata,

            @Version Optional<Long> ifVersion)
            implements AccountEdit {
        @Override
        public AccountCommand command(AccountCommand.Target target) {
            return new AccountCommand.SetMetadata(target, metadata);
        }
    }
}
