package io.windlass.metrics.alerting.notify;

import io.windlass.metrics.alerting.notify.Channel.Draft;
import java.util.List;
import java.util.stream.Stream;

/** One destination of a receiver, such as an item of {@code slack_configs}. Immutable. */
public final class Integration {

    /** The alerts of one mail. Its text stays within the limits of templates and of relays. */
    private static final int MAIL_CHARS_MAX = 2_000_000;

    private static final int BODY_CHARS_MAX = 6 << 20;

    private final String key;
    private final boolean sendsResolved;
    private final Channel channel;

    Integration(String key, boolean sendsResolved, Channel channel) {
        this.key = key;
        this.sendsResolved = sendsResolved;
        this.channel = channel;
    }

    /** Names it within its receiver: {@code slack/0}, or {@code webhook} for a short form. */
    public String key() {
        return key;
    }

    public boolean sendsResolved() {
        return sendsResolved;
    }

    public Notification.Way way() {
        return channel.way();
    }

    /** The time from a flush to the first attempt. */
    public long delayMillis() {
        return channel instanceof PhoneChannel phone ? phone.delayMillis() : 0;
    }

    Channel channel() {
        return channel;
    }

    /**
     * Renders the alerts of a group that it wants. Alerts that are too many for one message go into several.
     */
    public List<Notification> notifications(AlertGroup group) {
        List<GroupedAlert> wanted = group.alerts().stream()
                .filter(alert -> sendsResolved || alert.firing())
                .sorted(GroupedAlert.ORDER)
                .toList();
        return wanted.isEmpty() ? List.of() : fitted(group.with(wanted, ""));
    }

    private List<Notification> fitted(AlertGroup group) {
        List<GroupedAlert> all = group.alerts();
        int half = all.size() / 2;
        if (half == 0 || way() != Notification.Way.EMAIL || group.chars() <= MAIL_CHARS_MAX) {
            List<Notification> whole = messages(group);
            if (half == 0 || whole.stream().allMatch(one -> one.body().length() <= BODY_CHARS_MAX)) {
                return whole;
            }
        }
        return Stream.concat(
                        fitted(group.with(all.subList(0, half), "<")).stream(),
                        fitted(group.with(all.subList(half, all.size()), ">")).stream())
                .toList();
    }

    private List<Notification> messages(AlertGroup group) {
        return channel.drafts(group).stream()
                .map(draft -> message(group, draft))
                .toList();
    }

    private Notification message(AlertGroup group, Draft draft) {
        String identity = String.join("\n", group.receiver(), group.key(), group.sequence(), key, draft.to());
        return new Notification("msg_" + Texts.digest(identity), draft.to(), draft.subject(), draft.body());
    }
}
