package io.windlass.metrics.alerting.notify;

import java.util.List;
import java.util.Map;

/**
 * The alerts that one notification tells.
 *
 * @param key names the group on the log
 * @param groupKey names it for receivers, in the form of Alertmanager
 * @param sequence tells this notification from the group's others
 * @param externalUrl the address of the node for people; may be empty
 */
public record AlertGroup(
        String receiver,
        String key,
        String groupKey,
        Map<String, String> labels,
        List<GroupedAlert> alerts,
        String sequence,
        String externalUrl,
        long now) {

    /** Some of the alerts; {@code suffix} gives their messages ids of their own. */
    AlertGroup with(List<GroupedAlert> some, String suffix) {
        return new AlertGroup(receiver, key, groupKey, labels, some, sequence + suffix, externalUrl, now);
    }

    boolean isFiring() {
        return alerts.stream().anyMatch(GroupedAlert::firing);
    }

    /** About the length of its text. */
    public long chars() {
        return alerts.stream().mapToLong(GroupedAlert::chars).sum();
    }
}
