package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.CommandId;
import java.util.stream.Stream;

/**
 * Tells which key has made a debit of a guarded account. A key leaves its name beside the id before its request is
 * decided, so an id that two keys have tried belongs to neither.
 *
 * @param account the name hash of the account
 * @param keyId the caller's key
 */
record DebitAuthors(Route route, Id128 account, String keyId) {
    /** No key has these ids. */
    private static final String TRIED = " tried";

    private static final String CONTESTED = " contested";

    /** Notes the caller as the author of a debit, unless its id is used. */
    Step<Wallets, Answer> note(CommandId debit) {
        return has(account, debit)
                .then(isUsed -> has(scope(keyId), debit)
                        .then(isNoted -> isUsed || isNoted
                                ? Plan.done(Plan.OK)
                                : has(scope(TRIED), debit)
                                        .then(isTried -> isTried ? contest(debit) : claim(debit, TRIED, keyId))));
    }

    Step<Wallets, Answer> contest(CommandId debit) {
        return has(scope(CONTESTED), debit)
                .then(isContested -> isContested ? Plan.done(Plan.OK) : claim(debit, CONTESTED));
    }

    Step<Wallets, Boolean> isOwn(CommandId debit) {
        return has(scope(keyId), debit)
                .then(isNoted -> has(scope(CONTESTED), debit).map(isContested -> isNoted && !isContested));
    }

    private Step<Wallets, Boolean> has(Id128 scope, CommandId debit) {
        return Plan.read(route, new OwnerCheck.FindId(scope, debit.value()));
    }

    private Step<Wallets, Answer> claim(CommandId debit, String... names) {
        return Plan.submit(
                route,
                new ClaimIds(Stream.of(names)
                        .map(name -> new IdClaim(scope(name), debit.value(), account, 0))
                        .toList()));
    }

    private Id128 scope(String name) {
        return Hashes.sha256Of128(new Sink(0).u128(account).text(name).toBytes());
    }
}
