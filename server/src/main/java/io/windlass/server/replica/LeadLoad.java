package io.windlass.server.replica;

/** Tells whether the lead of a replica fills its event loop. The limits lie far apart, since spreading lowers load. */
final class LeadLoad {
    static final int BUSY_LOOKS = 30;
    static final int CALM_LOOKS = 600;
    private static final double BUSY_SHARE = 0.8;
    private static final double CALM_SHARE = 0.2;

    private boolean isBusy;
    private int looks;

    /** Call once a second with the used share of the loop; returns whether it counts as busy. */
    boolean look(boolean isLeading, double share) {
        boolean differs = isBusy ? share < CALM_SHARE : isLeading && share > BUSY_SHARE;
        looks = differs ? looks + 1 : Math.max(0, looks - 1);
        if (looks == (isBusy ? CALM_LOOKS : BUSY_LOOKS)) {
            isBusy = !isBusy;
            looks = 0;
        }
        return isBusy;
    }
}
