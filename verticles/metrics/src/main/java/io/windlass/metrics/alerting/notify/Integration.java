package io.windlass.metrics.alerting.notify;

import io.windlass.metrics.alerting.notify.Channel.Draft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One destination of a receiver, such as an item of {@code slack_configs}. Immutable. */
public final class Integration {

    /** The alerts of one mail. Its text stays within the limits of templates and of relays. */
    private static final int MAIL_CHARS_MAX = 2_000_000;

    private final String key;
    private final boolean sendsResolved;
    private final Channel channel;

    Integration(String key, boolean sendsResolved, Channel channel) {
        this.key = key;
        this.sendsResolved = sendsResolved;
        this.channel = channel;
    }

    /** Names it within its receiver: {@code slack/0}, or {@code email} for a short form. */
    public String key() {
        return key;
    }

    public boolean sendsResolved() {
        return sendsResolved;
    }

    Channel channel() {
        return channel;
    }

    /**
     * Renders the alerts of a group that it wants. The results have to be logged in their order.
     * Alerts that are too many for one message go into several.
     */
    public List<Notification> notifications(AlertGroup group) {
        List<GroupedAlert> wanted = group.alerts().stream()
                .filter(alert -> sendsResolved || alert.firing())
                .sorted(GroupedAlert.ORDER)
                .toList();
        return wanted.isEmpty() ? List.of() : fitted(group.with(wanted, ""));
    }

    private List<Notification> fitted(AlertGroup group) {
        return rendered(group).orElseGet(() -> divided(group));
    }

    private List<Notification> divided(AlertGroup group) {
        List<GroupedAlert> all = group.alerts();
        int half = all.size() / 2;
        if (half == 0) {
            AlertGroup bare = group.with(List.of(all.get(0).withoutAnnotations()), "");
            // The log drops what is still too long, with a warning.
            return rendered(bare).orElseGet(() -> messages(bare));
        }
        return Stream.concat(
                        fitted(group.with(all.subList(0, half), "<")).stream(),
                        fitted(group.with(all.subList(half, all.size()), ">")).stream())
                .toList();
    }

    /** Empty if a message is too long. */
    private Optional<List<Notification>> rendered(AlertGroup group) {
        if (channel.way() == Notification.Way.EMAIL
                && group.alerts().stream().mapToLong(GroupedAlert::chars).sum() > MAIL_CHARS_MAX) {
            return Optional.empty();
        }
        List<Notification> entries = new ArrayList<>();
        for (Notification message : messages(group)) {
            if (message.fits()) {
                entries.add(message);
            } else if (message.body().length() <= LongBodies.CHARS_MAX) {
                entries.addAll(LongBodies.split(message));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(entries);
    }

    private List<Notification> messages(AlertGroup group) {
        return channel.drafts(group).stream()
                .map(draft -> message(group, draft))
                .toList();
    }

    private Notification message(AlertGroup group, Draft draft) {
        String identity = String.join("\n", group.receiver(), group.key(), group.sequence(), key, draft.to());
        long at = group.now() + draft.delayMillis();
        return new Notification(
                "msg_" + Texts.digest(identity),
                channel.way(),
                group.key(),
                group.receiver(),
                draft.to(),
                draft.secret(),
                draft.subject(),
                draft.body(),
                0,
                at,
                at,
                key.contains("/") ? key : null,
                null);
    }
}
