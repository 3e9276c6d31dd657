package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Changes an account that may be striped. The sum of the stripes decides about {@code if_version}
 * and closing, and the answer waits until every stripe has the change.
 */
final class StripedChange implements Plan<Wallets> {
    private static final Answer CHANGED = Answer.rejected(Preconditions.Refusal.PRECONDITION_FAILED);

    private final AccountEdit asked;
    private final AccountCommand.Target target;
    private final Id128 name;
    private final boolean isStriped;
    private final Request request;
    private AccountCommand command;

    private StripedChange(AccountEdit asked, Request request, long ifVersion) {
        String accountId = asked.account().accountId();
        this.asked = asked;
        this.request = request;
        this.target = new AccountCommand.Target(request.tenant(), ifVersion, accountId);
        this.name = Wallets.name(request.tenant(), accountId);
        this.isStriped = Catalog.of(request).isStriped(name);
        this.command = asked.command(target);
    }

    static Plan<Wallets> of(AccountEdit asked, Request request) {
        long ifVersion = asked.ifVersion().orElse(AccountCommand.ANY_VERSION);
        StripedChange change = new StripedChange(asked, request, ifVersion);
        Optional<String> tags = request.find(Preconditions.IF_MATCH).filter(any -> !any.equals("*"));
        if (tags.isEmpty()) {
            return count -> Plan.submit(change.intent());
        }
        // The version of the document with the tag detects a change between the two steps.
        return count -> StripedAccount.read(change.name, count).then(account -> {
            long version = account.sum().version();
            boolean isSame = Preconditions.hold(tags.get(), account.document())
                    && (ifVersion == AccountCommand.ANY_VERSION || ifVersion == version);
            return isSame
                    ? Plan.submit(new StripedChange(asked, request, version).intent())
                            .recover(StripedChange::asPrecondition)
                    : Plan.refuse(CHANGED);
        });
    }

    private static Step<Wallets, Answer> asPrecondition(Answer answer) {
        boolean isChanged = answer instanceof Rejected rejected
                && rejected.rejection().number() == WalletRejection.VERSION_MISMATCH.number();
        return Plan.done(isChanged ? CHANGED : answer);
    }

    private Verb.Intent<Wallets> intent() {
        return new Verb.Intent<>(route(), command, Optional.empty(), Optional.of(first -> this));
    }

    private Route route() {
        return Catalog.of(request).route(target.tenant(), target.accountId());
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        if (!isStriped) {
            return Plan.find(route(), new CheckUnstriped(name)).then(() -> Plan.submit(route(), command));
        }
        boolean hasCondition = closes() || target.ifVersion() != AccountCommand.ANY_VERSION;
        Step<Wallets, Answer> checked =
                hasCondition ? StripedAccount.read(name, partitions).map(this::check) : Plan.done(Plan.OK);
        if (target.ifVersion() == AccountCommand.ANY_VERSION) {
            return checked.then(() -> change(partitions));
        }
        LockedStripes locked =
                new LockedStripes(name, request.timeNanos() ^ command.toString().hashCode(), partitions);
        return checked.then(() -> locked.run(
                account -> account.readAtRest(partitions).map(this::check).then(() -> change(partitions))));
    }

    private Step<Wallets, Answer> change(int partitions) {
        return Plan.submit(route(), command)
                .then(() -> whenAlike(name, partitions))
                .map(this::changed);
    }

    /** Reads an account until all its stripes have the newest change. */
    static Step<Wallets, StripedAccount> whenAlike(Id128 name, int partitions) {
        Step<Wallets, StripedAccount> again = Plan.retry(() -> whenAlike(name, partitions), Unavailable.UNDER_WAY);
        return StripedAccount.read(name, partitions)
                .then(
                        account -> account.isAlike() ? Plan.done(account) : again,
                        why -> why instanceof Unavailable ? again : Plan.refuse(why));
    }

    /** Finds out whether the edge is behind, and the account striped after all. */
    private record CheckUnstriped(Id128 name) implements Lookup<Wallets, Void> {
        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Void> found) {
            return committed.stripes().has(name) ? new Finding.Found<>(SharedTable.STALE) : Lookup.done();
        }
    }

    private Answer check(StripedAccount account) {
        if (target.ifVersion() != AccountCommand.ANY_VERSION) {
            long version = account.sum().version();
            if (version != target.ifVersion()) {
                return Answer.rejected(WalletRejection.VERSION_MISMATCH, out -> out.number("version", version));
            }
            // Every other change passes the home stripe, so its version detects one in between.
            command = asked.command(
                    new AccountCommand.Target(target.tenant(), account.home().version(), target.accountId()));
        }
        return closes()
                        && account.home().state() == AccountState.OPEN
                        && !account.sum().isEmpty()
                ? Answer.rejected(WalletRejection.ACCOUNT_NOT_EMPTY)
                : Plan.OK;
    }

    private boolean closes() {
        return command instanceof AccountCommand.CloseAccount;
    }

    private Answer changed(StripedAccount account) {
        return closes() && !account.home().state().isClosed()
                ? Answer.rejected(WalletRejection.ACCOUNT_NOT_EMPTY)
                : Answer.done(account.document());
    }
}
