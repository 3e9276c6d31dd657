package io.windlass.edge.client;

/**
 * An account resolved for use in transfers.
 *
 * @param name its id
 * @param handle the number that identifies it in frames
 * @param currency the number of its currency in the node's table
 * @param scale the number of decimal places of its currency
 */
public record Account(String name, long handle, int currency, int scale) {
    private static final int SCALE_SHIFT = 16;

    static Account of(String name, long handle, long detail) {
        return new Account(name, handle, (int) detail & 0xFFFF, (int) (detail >>> SCALE_SHIFT) & 0xFF);
    }
}
