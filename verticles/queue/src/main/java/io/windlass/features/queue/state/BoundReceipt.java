package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A receipt with the number of its poll: {@code orders-2-17-1.5}. Offsets and delivery counts come again after a
 * redrive, a reset or the deletion of a topic or group, but with another number.
 *
 * @param topic {@link Delivery.Attempt#receipt}, or in format 3 the number of the topic, XOR {@link
 * Topics#incarnation}; or
 *     {@link #ANY}
 */
public record BoundReceipt(Receipt receipt, int topic) {
    /** The number in the receipts of format 2, which have none. */
    private static final int ANY = 0;

    private static final Pattern FORM = Pattern.compile("^(.*)\\.([0-9]{1,9})$");

    public static Optional<BoundReceipt> of(String words) {
        Matcher parts = FORM.matcher(words);
        return parts.matches()
                ? Receipt.of(parts.group(1)).map(one -> new BoundReceipt(one, Integer.parseInt(parts.group(2))))
                : Receipt.of(words).map(one -> new BoundReceipt(one, ANY));
    }

    public String words() {
        return receipt.words() + "." + topic;
    }

    public Broker.NamedPartition lane() {
        return receipt.lane();
    }

    /** The receipts that are from the last poll that took their messages. */
    public static List<Receipt> current(List<BoundReceipt> all, Topics state, Group.Id group) {
        Id128 code = group.code();
        return all.stream()
                .filter(one -> one.topic == ANY
                        || state.topics
                                .find(new Topic.Id(group.tenant(), one.receipt.topic()))
                                .map(found -> state.deliveries
                                        .receipt(new Delivery.Id(
                                                code, found.number(), one.receipt.partition(), one.receipt.offset()))
                                        .orElse(found.number()))
                                .filter(number -> (number ^ state.incarnation()) == one.topic)
                                .isPresent())
                .map(BoundReceipt::receipt)
                .toList();
    }
}
