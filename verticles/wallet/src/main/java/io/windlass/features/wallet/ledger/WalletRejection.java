package io.windlass.features.wallet.ledger;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.Rejection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The refusals of the wallet, in order of precedence: where several apply, the first is reported.
 *
 * <pre>
 *   shape (400, not logged)  fields in order of declaration, same-account, unknown-currency,
 *                            amount-scale, amount-not-positive, amount-out-of-range, id-in-future
 *   target resource          ACCOUNT_NOT_FOUND, TRANSFER_NOT_FOUND, HOLD_NOT_FOUND
 *   conditions               ACCOUNT_EXISTS_DIFFERENT .. ACCOUNT_NOT_EMPTY, requests without id
 *   id of a transfer         IDEMPOTENCY_MISMATCH; an equal body gets the first answer again
 *   references               SOURCE_NOT_FOUND, DESTINATION_NOT_FOUND
 *   state                    SOURCE_CLOSED, SOURCE_FROZEN, DESTINATION_CLOSED, DESTINATION_FROZEN,
 *                            CURRENCY_MISMATCH
 *   funds                    INSUFFICIENT_FUNDS, BALANCE_OVERFLOW, CAPTURE_EXCEEDS_HOLD,
 *                            REVERSAL_EXCEEDS_ORIGINAL
 * </pre>
 *
 * <p>The digits of a new overdraft limit are checked by the partition, since only it knows the
 * account's currency: after ACCOUNT_NOT_FOUND and VERSION_MISMATCH, before the account's state.
 *
 * <p>From {@link #SOURCE_NOT_FOUND} on a refusal is logged and is final for its id. These numbers
 * are part of the stored layout: each is 1,024 plus its code in the log, 1 to 15. A group also logs
 * why one of its holds is missing, by the same rule.
 */
public enum WalletRejection implements Rejection {
    /** The account of the path does not exist. */
    ACCOUNT_NOT_FOUND(1040, 404, Retry.NEVER, "There is no such account"),
    /** No transfer with this id has left this account. */
    TRANSFER_NOT_FOUND(1041, 404, Retry.NEVER, "There is no such transfer"),
    /** The account is not, or no longer, as the request describes it. */
    ACCOUNT_EXISTS_DIFFERENT(1042, 409, Retry.NEW_ID, "The account already exists with different fields"),
    /** The account's version differs from {@code if_version}. */
    VERSION_MISMATCH(1043, 409, Retry.NEVER, "The account has changed since this version"),
    /** The account's state or use does not allow it. */
    INVALID_STATE_TRANSITION(1044, 409, Retry.NEVER, "The account's state does not allow this"),
    /** Only an empty account can be closed. */
    ACCOUNT_NOT_EMPTY(1045, 409, Retry.LATER, "The account is not empty"),
    /** The code is registered with another scale or name. */
    CURRENCY_EXISTS_DIFFERENT(1046, 409, Retry.NEVER, "The currency already exists with a different scale or name"),
    /** The currency registry is full. */
    CURRENCIES_EXHAUSTED(1047, 409, Retry.NEVER, "No more currencies can be registered"),
    /** A transfer that has moved nothing cannot be reversed. */
    TRANSFER_NOT_SETTLED(1053, 409, Retry.LATER, "The transfer did not succeed, so it cannot be reversed"),
    /** The account has no hold with this id. */
    HOLD_NOT_FOUND(1049, 404, Retry.NEVER, "There is no such hold"),
    /** The hold has ended with a capture. */
    HOLD_ALREADY_CAPTURED(1050, 409, Retry.NEVER, "The hold was captured"),
    /** The hold was voided. */
    HOLD_ALREADY_VOIDED(1051, 409, Retry.NEVER, "The hold was voided"),
    /** The hold has expired. */
    HOLD_EXPIRED(1052, 409, Retry.NEVER, "The hold has expired"),
    /** The id was used with another body; its first outcome stands. */
    IDEMPOTENCY_MISMATCH(1048, 422, Retry.NEW_ID, "The idempotency key was used for a different request"),
    /** The source account does not exist. */
    SOURCE_NOT_FOUND(1025, 422, Retry.NEW_ID, "The source account does not exist"),
    /** The destination account does not exist. */
    DESTINATION_NOT_FOUND(1026, 422, Retry.NEW_ID, "The destination account does not exist"),
    /** The source account is closed. */
    SOURCE_CLOSED(1027, 422, Retry.NEW_ID, "The source account is closed"),
    /** The source account is frozen for debits. */
    SOURCE_FROZEN(1028, 422, Retry.NEW_ID, "The source account is frozen"),
    /** The destination account is closed. */
    DESTINATION_CLOSED(1029, 422, Retry.NEW_ID, "The destination account is closed"),
    /** The destination account is frozen for credits. */
    DESTINATION_FROZEN(1030, 422, Retry.NEW_ID, "The destination account is frozen"),
    /** One of the accounts has another currency. */
    CURRENCY_MISMATCH(1031, 422, Retry.NEW_ID, "The currency does not match that of an account"),
    /** The source account's available balance is too low. */
    INSUFFICIENT_FUNDS(1032, 422, Retry.NEW_ID, "The source account has too little money"),
    /** A balance would exceed 64 bits. */
    BALANCE_OVERFLOW(1033, 422, Retry.NEW_ID, "A balance would exceed 64 bits"),
    /** The hold names another account as its receiver. */
    HOLD_FOR_ANOTHER_ACCOUNT(1034, 422, Retry.NEW_ID, "The hold is for another account"),
    /** The capture exceeds the remainder of the hold. */
    CAPTURE_EXCEEDS_HOLD(1035, 422, Retry.NEW_ID, "The capture exceeds the remaining amount of the hold"),
    /** The reversal exceeds the unreversed part of the transfer. */
    REVERSAL_EXCEEDS_ORIGINAL(1036, 422, Retry.NEW_ID, "The reversal exceeds the remaining amount of the transfer"),
    /** The cancel reached a participant before the try. */
    TRANSFER_CANCELLED(1037, 422, Retry.NEW_ID, "The transfer was cancelled"),
    /** A leg places a hold under an id that its payer has used already. */
    HOLD_ID_USED(1038, 422, Retry.NEW_ID, "The hold id is already in use"),
    /** A leg needs a hold that another unfinished request is changing. */
    HOLD_IN_USE(1039, 422, Retry.NEW_ID, "Another request is changing the hold: send the group with a new id");

    private static final int LOGGED = 1_024;
    private static final int LOGGED_MAX = 1_039;

    private final Terms terms;

    WalletRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }

    @Override
    public boolean isFinal() {
        return number() <= LOGGED_MAX;
    }

    /** The number of a refusal in the log. */
    public int loggedCode() {
        return number() - LOGGED;
    }

    /** The log code of {@code rejection}, or 0 if it is empty. */
    public static int loggedCode(Optional<WalletRejection> rejection) {
        return rejection.map(WalletRejection::loggedCode).orElse(0);
    }

    /** The refusal with a {@link Rejection.Terms#number}. */
    public static WalletRejection of(int number) {
        return Stream.of(values())
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new Invariant("no refusal of the wallet has this number"));
    }

    public static Optional<WalletRejection> ofLoggedOrNone(int code) {
        return code == 0 ? Optional.empty() : Optional.of(ofLogged(code));
    }

    public static WalletRejection ofLogged(int code) {
        for (WalletRejection rejection : values()) {
            if (rejection.loggedCode() == code) {
                return rejection;
            }
        }
        throw new Invariant("a logged refusal has a code that this build does not know");
    }

    /** A group logs why one of its holds is missing. */
    @Override
    public boolean isSometimesFinal() {
        return !isFinal() && name().startsWith("HOLD_");
    }
}
