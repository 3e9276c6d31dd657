package io.windlass.features.wallet.standing;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** The kinds of account. Codes are part of the stored layout. */
public enum AccountKind implements StoredCode {
    /** A customer's account, bounded by its overdraft limit. */
    CUSTOMER(0),
    /** An account for an outside party; the only way money enters or leaves. */
    EXTERNAL(1),
    /** The operator's own account, for fees or money in transit. */
    SYSTEM(2);

    public static final StoredCodes<AccountKind> CODES = StoredCodes.of(AccountKind.class);

    private final int code;

    AccountKind(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
