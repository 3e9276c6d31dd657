package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The one rule for accounts that another system owns: see {@link AccountOwner.Access}. A request passes it before it is
 * submitted, whatever its route. A repeated request always passes, so that it gets its first answer.
 *
 * @param scope the name hash of the payer or the hold under which the request has its id
 * @param originalNanos the time of the payment that it reverses or the hold that it captures, or {@link Long#MAX_VALUE}
 */
public record OwnerCheck(Principal caller, Id128 scope, CommandId id, List<Use> uses, long originalNanos)
        implements Plan<Wallets> {
    private static final Unavailable MOVING = new Unavailable(
            Unavailable.Reason.STARTING, "the owner of an account is moving its money: send the same request again");

    public OwnerCheck(Principal caller, Id128 scope, CommandId id, List<Use> uses) {
        this(caller, scope, id, uses, Long.MAX_VALUE);
    }

    /**
     * The use of an account by a request.
     *
     * @param field the member that names the account
     * @param debit the id of the debit or the hold that the request makes or undoes; empty for a new credit
     */
    public record Use(String field, String accountId, Kind kind, Optional<CommandId> debit) {
        /** The kinds of use. */
        public enum Kind {
            /** It takes or holds money. */
            DEBIT,
            /** It takes the money of a hold. */
            CAPTURE,
            /** It brings money, perhaps back. */
            CREDIT,
            /** It ends a hold, or reverses a debit by force. */
            RELEASE
        }

        public static Use debit(String accountId, CommandId id) {
            return new Use("from_account", accountId, Kind.DEBIT, Optional.of(id));
        }

        public static Use capture(String accountId, CommandId hold) {
            return new Use("from_account", accountId, Kind.CAPTURE, Optional.of(hold));
        }

        public static Use credit(String accountId, Optional<CommandId> undone) {
            return new Use("to_account", accountId, Kind.CREDIT, undone);
        }

        public static Use release(String accountId, CommandId hold) {
            return new Use("from_account", accountId, Kind.RELEASE, Optional.of(hold));
        }
    }

    /** The check of a plain transfer. */
    public static OwnerCheck of(Principal caller, String from, String to, CommandId id) {
        return new OwnerCheck(
                caller,
                Wallets.name(caller.tenant(), from),
                id,
                List.of(Use.debit(from, id), Use.credit(to, Optional.empty())));
    }

    /** The check of a request to open an account in which the owner of {@code companion} will book. */
    public static Plan<Wallets> ofOpening(int tenant, String accountId, String companion) {
        return partitions -> Plan.read(
                        Route.of(tenant, accountId),
                        new IsReserved(Wallets.name(tenant, accountId), Wallets.name(tenant, companion)))
                .then(isReserved -> isReserved
                        ? Plan.refuse(new Malformed(
                                FieldType.INVALID_FIELD,
                                "account_id",
                                "the server opens " + accountId + " with its first posting: choose another id"))
                        : Plan.done(Plan.OK));
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return Plan.each(
                        uses.stream().filter(use -> use.accountId.contains(":")).toList(), this::check)
                .map(all -> Plan.OK)
                .recover(why -> why instanceof Malformed || why.equals(MOVING)
                        ? Plan.readAll(partitions, new FindId(scope, id.value()))
                                .then(found -> found.contains(true) ? Plan.done(Plan.OK) : Plan.refuse(why))
                        : Plan.refuse(why));
    }

    private Step<Wallets, Answer> check(Use use) {
        return find(caller.tenant(), use.accountId)
                .then(found -> found.map(one -> check(use, one.owned)).orElse(Plan.done(Plan.OK)));
    }

    private static Step<Wallets, Optional<Found>> find(int tenant, String accountId) {
        return Plan.read(Route.of(tenant, accountId), new FindOwner(tenant, accountId))
                .then(found -> found.filter(Found::isMoving).isPresent() ? Plan.refuse(MOVING) : Plan.done(found));
    }

    /** The owner that has to hear of a forced reversal, if only force reverses a payment of that time on an account. */
    public static Step<Wallets, Optional<TransferOwner>> ownerToTell(int tenant, String accountId, long originalNanos) {
        return find(tenant, accountId)
                .map(found -> found.filter(one -> originalNanos < one.owned.sinceNanos()
                                || one.owned.owner().access() == AccountOwner.Access.LOCKED)
                        .map(one -> one.owned.owner().mark().stored().ofReversal(one.partition)));
    }

    private Step<Wallets, Answer> check(Use use, OwnedAccounts.OwnedAccount owned) {
        AccountOwner owner = owned.owner();
        boolean isMoved = originalNanos < owned.sinceNanos();
        if (owner.access() == AccountOwner.Access.LOCKED && use.kind != Use.Kind.RELEASE) {
            return Plan.refuse(new Malformed(
                    FieldType.INVALID_FIELD,
                    use.field,
                    use.accountId + " belongs to " + owner.system() + ", whose books would not learn of this: "
                            + owner.advice()));
        }
        if (isMoved && use.kind != Use.Kind.RELEASE) {
            return Plan.refuse(new Malformed(
                    FieldType.INVALID_FIELD,
                    use.field,
                    owner.system() + " has since moved that money out of " + use.accountId
                            + ": send a new transfer instead; a hold can be voided, and a reversal forced"));
        }
        DebitAuthors authors =
                new DebitAuthors(route(use), Wallets.name(caller.tenant(), use.accountId), caller.keyId());
        return owner.access() == AccountOwner.Access.GUARDED
                ? checkAuthor(isMoved ? Use.credit(use.accountId, Optional.empty()) : use, authors, owner)
                : Plan.done(Plan.OK);
    }

    /** The capture of another key's hold is no debit of the caller's own. */
    private Step<Wallets, Answer> checkAuthor(Use use, DebitAuthors authors, AccountOwner owner) {
        if (use.kind == Use.Kind.DEBIT) {
            return authors.note(use.debit.orElseThrow());
        }
        if (caller.may(owner.system(), Endpoint.Scope.OPERATE, "")) {
            return Plan.done(Plan.OK);
        }

        Answer forbidden = new Malformed(
                Malformed.FORBIDDEN,
                use.field,
                "raising the balance of " + use.accountId + " needs " + owner.system()
                        + ":operate, except to undo a debit of the same key");
        return use.debit.map(authors::isOwn).orElse(Plan.done(false)).then(isOwn -> {
            if (isOwn) {
                return Plan.done(Plan.OK);
            }
            return use.kind == Use.Kind.CAPTURE ? authors.contest(id) : Plan.refuse(forbidden);
        });
    }

    /** An account with an owner has the affinity of its prefix. */
    private Route route(Use use) {
        return Route.of(caller.tenant(), use.accountId);
    }

    private record Found(OwnedAccounts.OwnedAccount owned, boolean isMoving, int partition) {}

    private record FindOwner(int tenant, String accountId) implements RowLookup<Wallets, Optional<Found>> {
        @Override
        public Optional<Found> read(Wallets state, Moment now) {
            return OwnedAccounts.of(state)
                    .find(state.handleOf(Wallets.name(tenant, accountId)))
                    .map(owned -> new Found(
                            owned, state.part(OwnedAccounts.DueMoves.class).has(tenant, accountId), now.partition()));
        }
    }

    private record IsReserved(Id128 account, Id128 companion) implements RowLookup<Wallets, Boolean> {
        @Override
        public Boolean read(Wallets state, Moment now) {
            return state.handleOf(account) == Wallets.NOBODY
                    && (companion.equals(account) || OwnedAccounts.of(state).has(state.handleOf(companion)));
        }
    }

    record FindId(Id128 scope, Id128 id) implements RowLookup<Wallets, Boolean> {
        @Override
        public Boolean read(Wallets state, Moment now) {
            return state.lookUp(scope, id) != 0;
        }
    }
}
