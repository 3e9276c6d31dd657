package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Finding;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The report of a campaign: a line for each kind of accident, then a summary line. */
final class Report {
    private static final double HOURS_OF_YEAR = 8_766;
    private static final double PERCENT = 100;

    private Report() {}

    /** Prints {@code key=value} pairs; the last line is the one to compare. */
    static void print(PrintStream out, Campaign campaign) {
        Map<String, Availability.Effect> effects = campaign.effects();
        effects.forEach((accident, effect) -> out.printf(
                "accident=%s times=%d requests=%d late=%d" + " longest_write_gap_ms=%d%n",
                accident, effect.times(), effect.requests(), effect.late(), effect.gapMillis()));
        campaign.impossible().forEach((accident, why) -> out.printf("not_done=%s: %s%n", accident, why));
        campaign.history().inquiries().forEach((status, count) -> out.println("inquiries_" + status + "=" + count));
        out.println("rude_acts=" + campaign.rudeActs());
        out.println("open_branches=" + campaign.openBranches());
        out.println(summary(effects.values(), campaign.findings()));
    }

    private static String summary(Collection<Availability.Effect> effects, List<Finding> findings) {
        double late = lateShare(effects);
        double lateWithMajority = lateShare(
                effects.stream().filter(Availability.Effect::leavesMajority).toList());
        return String.format(
                Locale.ROOT,
                "accidents=%d lost=%d doubled=%d wrong=%d requests=%d in_2_s_percent=%.3f"
                        + " in_2_s_with_majority_percent=%.3f late_hours_a_year=%.1f"
                        + " longest_write_gap_ms=%d",
                effects.stream().mapToInt(Availability.Effect::times).sum() - 1,
                count(findings, Finding.Kind.LOST),
                count(findings, Finding.Kind.DOUBLED),
                count(findings, Finding.Kind.WRONG),
                effects.stream().mapToLong(Availability.Effect::requests).sum(),
                PERCENT * (1 - late),
                PERCENT * (1 - lateWithMajority),
                HOURS_OF_YEAR * late,
                effects.stream().mapToLong(Availability.Effect::gapMillis).max().orElse(0));
    }

    private static double lateShare(Collection<Availability.Effect> effects) {
        long requests =
                effects.stream().mapToLong(Availability.Effect::requests).sum();
        long late = effects.stream().mapToLong(Availability.Effect::late).sum();
        return requests == 0 ? 0 : (double) late / requests;
    }

    private static long count(List<Finding> findings, Finding.Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).count();
    }
}
