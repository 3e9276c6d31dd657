package io.windlass.metrics.promql;

/** Times at equal distances, in milliseconds. */
record Grid(long start, long step, int count) {

    long time(int index) {
        return start + index * step;
    }

    long end() {
        return time(count - 1);
    }
}
