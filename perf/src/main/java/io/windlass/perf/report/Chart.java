package io.windlass.perf.report;

import io.windlass.perf.report.Rounds.Comparison;
import java.util.Formatter;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;

/**
 * The chart of the README: a bar for each peer, from 1 to the times that Windlass is as fast, on a
 * logarithmic axis. It has its own background, so a page of the other colour scheme cannot hide it.
 */
final class Chart {
    private static final int TOP = 64;
    private static final int ROW = 26;
    private static final int AXIS_LEFT = 420;
    private static final int DOUBLING = 48;
    private static final double AXIS_MIN = 0.25;
    private static final double AXIS_MAX = 32;
    private static final String FRAME = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 840 %1$d" width="840" role="img">
            <title>Times as fast as each peer</title>
            <style>
            svg { --page: #fff; --ink: #1f2328; --soft: #59636e; --grid: #d1d9e0;
              --faster: #54aeff; --slower: #fb8f44; font: 13px system-ui, sans-serif }
            @media (prefers-color-scheme: dark) {
              svg { --page: #0d1117; --ink: #f0f6fc; --soft: #9198a1; --grid: #3d444d;
                --faster: #1f6feb; --slower: #bd561d }
            }
            text { fill: var(--ink) } .soft { fill: var(--soft) } .page { fill: var(--page) }
            .faster { fill: var(--faster) } .slower { fill: var(--slower) }
            .grid { stroke: var(--grid) } .spread { stroke: var(--ink) }
            </style>
            <rect class="page" width="840" height="%1$d" rx="6"/>
            <text x="16" y="26" font-size="15" font-weight="600">Times as fast as each peer</text>
            <text class="soft" x="16" y="46">Median and range of the rounds on %2$s</text>
            %3$s</svg>
            """;
    private static final String TICK = """
            <path class="grid" d="M%1$d %2$d V%3$d"/>
            <text class="soft" x="%1$d" y="%3$d" dy="16" text-anchor="middle">%4$s</text>
            """;
    private static final String BAR = """
            <g transform="translate(0 %d)">
            <text x="16" y="17">%s</text><text class="soft" x="230" y="17">%s</text>
            <rect class="%s" x="%d" y="5" width="%d" height="16"/>
            <path class="spread" d="M%d 9 v8 m0 -4 H%d m0 -4 v8"/>
            <text x="824" y="17" text-anchor="end" font-weight="600">%s</text>
            </g>
            """;

    private final StringBuilder bars = new StringBuilder();
    private int bottom = TOP;

    /** Adds a bar; the ratio of a cost is inverted, so that a longer bar is always better. */
    void add(Figure figure, Comparison found) {
        DoubleUnaryOperator speed = ratio -> figure.isCost() ? 1 / ratio : ratio;
        double times = speed.applyAsDouble(found.ratio());
        if (Double.isInfinite(times)) {
            return;
        }
        bars.append(fill(
                BAR,
                bottom,
                escaped(figure.label()),
                escaped(figure.peer()),
                times < 1 ? "slower" : "faster",
                Math.min(x(1), x(times)),
                Math.abs(x(times) - x(1)),
                x(speed.applyAsDouble(found.lowest())),
                x(speed.applyAsDouble(found.highest())),
                Report.shown(times)));
        bottom += ROW;
    }

    String svg(String machine) {
        StringBuilder body = new StringBuilder();
        for (double tick = AXIS_MIN; tick <= AXIS_MAX; tick *= 2) {
            String name = Double.toString(tick).replaceFirst("\\.0$", "");
            body.append(fill(TICK, x(tick), TOP, bottom, name));
        }
        return fill(FRAME, bottom + ROW, escaped(machine), body.append(bars));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private static String fill(String template, Object... values) {
        return new Formatter(Locale.ROOT).format(template, values).toString();
    }

    /** The position of a ratio; one beyond the axis stands at its end. */
    private static long x(double times) {
        double within = Math.max(AXIS_MIN, Math.min(AXIS_MAX, times));
        return AXIS_LEFT + Math.round(DOUBLING * Math.log(within / AXIS_MIN) / Math.log(2));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
