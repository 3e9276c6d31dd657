package io.windlass.kernel.feature;

import io.windlass.kernel.ports.DiskPressure;

/** The order in which features are refused when the disk runs out, the first to go first. */
public enum Priority {
    /** Leaves the disk's reserve alone. */
    NORMAL(DiskPressure.NONE),
    /** May use half of the reserve: systems that move money through the wallet, and alerts. */
    HIGH(DiskPressure.LOW),
    /** May use the reserve: the wallet, and what an operator needs to run the node. */
    LEDGER(DiskPressure.HIGH);

    private final DiskPressure tolerated;

    Priority(DiskPressure tolerated) {
        this.tolerated = tolerated;
    }

    /** Whether such a feature may write under {@code pressure}. */
    public boolean tolerates(DiskPressure pressure) {
        return pressure.compareTo(tolerated) <= 0;
    }
}
