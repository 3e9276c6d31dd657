package io.windlass.metrics.promql.series;

/** Times at equal distances, in milliseconds. */
public record Grid(long start, long step, int count) {

    public long time(int index) {
        return start + index * step;
    }

    public long end() {
        return time(count - 1);
    }
}
