package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Slots;

/**
 * The constant fields of an account.
 *
 * @param handle slot (12 bits), 0 (2 bits), tag of a restore (18 bits) and number in the partition; never reused
 * @param name hash of tenant and id
 * @param tenant the owning tenant
 * @param currency number of its currency
 * @param kind customer, external or system
 * @param openedAtNanos when it was opened
 * @param idReference its id in the byte store
 * @param metadataReference its metadata in the byte store, 0 for none
 * @param bodyHash hash of the opening command without the id
 */
public record AccountProfile(
        long handle,
        Id128 name,
        int tenant,
        int currency,
        AccountKind kind,
        long openedAtNanos,
        long idReference,
        long metadataReference,
        long bodyHash) {

    public static final int SLOT_SHIFT = 52;

    public static long handle(int slot, long number) {
        return (long) slot << SLOT_SHIFT | number;
    }

    /** The handle of the account with this id and number. */
    public static long handle(int tenant, String accountId, long number) {
        return handle(Slots.of(tenant, accountId), number);
    }
}
