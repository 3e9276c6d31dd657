package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A receipt for one incarnation of its topic: {@code orders-2-17-1.5}. A topic that is created
 * again has the same offsets once more, and another number.
 *
 * @param topic the number of the topic in the log of the partition, XOR {@link Topics#incarnation}; or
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

    /** The receipts that are for the topics which have their names now. */
    public static List<Receipt> current(List<BoundReceipt> all, Topics state, int tenant) {
        return all.stream()
                .filter(one -> one.topic == ANY
                        || state.topics
                                .find(new Topic.Id(tenant, one.receipt.topic()))
                                .filter(found -> (found.number() ^ state.incarnation()) == one.topic)
                                .isPresent())
                .map(BoundReceipt::receipt)
                .toList();
    }
}
