package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Command;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The names of the node's own events, and those of them that systems announce. */
record OwnEvents(Set<String> names, Set<String> announced) {
    private static final int TYPOS_MAX = 2;

    /** Whether events of this name are derived from the wallet's log; all others are announced. */
    boolean isDerived(String name) {
        return names.contains(name) && !announced.contains(name);
    }

    boolean hasDerived(Webhook.Wish wish) {
        return names.stream().anyMatch(name -> isDerived(name) && wish.wants(name));
    }

    /** A warning for each pattern that matches no name and is close to one. */
    List<String> warnings(Webhook.Wish wish) {
        return wish.events().stream()
                .filter(pattern -> names.stream().noneMatch(name -> Webhook.Wish.isMatch(pattern, name)))
                .flatMap(pattern -> nearest(pattern.toLowerCase(Locale.ROOT))
                        .map(name -> pattern + " is no event of the node: did you mean " + name + "?")
                        .stream())
                .toList();
    }

    private Optional<String> nearest(String pattern) {
        return names.stream()
                .flatMap(name -> Stream.of(name, subject(name) + ".*"))
                .distinct()
                .sorted()
                .filter(name -> subject(name).equals(subject(pattern))
                        || (Math.abs(name.length() - pattern.length()) <= TYPOS_MAX
                                && distance(name, pattern) <= TYPOS_MAX))
                .min(Comparator.comparingInt(name -> distance(name, pattern)));
    }

    private static String subject(String name) {
        return name.split("\\.", 2)[0];
    }

    /** The Levenshtein distance. */
    private static int distance(String one, String other) {
        int[] row = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 0; i < one.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < other.length(); j++) {
                int replaced = diagonal + (one.charAt(i) == other.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], diagonal) + 1);
            }
        }
        return row[other.length()];
    }

    /** The business event of an announcement. The copy of a wallet event has none: readers find the original. */
    List<BusinessEvent> facts(WebhooksCommand.Announce message) {
        String name = message.event();
        return isDerived(name) && message.messageId().words().startsWith(Subscribers.COPY)
                ? List.of()
                : List.of(new BusinessEvent(
                        name, message.tenant(), List.of(subject(name)), out -> out.members(message.data())));
    }

    /** Receivers trust the node's own events, so only the node announces them. */
    Read<Command<Webhooks>> guard(WebhooksCommand.Announce message, Principal sender) {
        return names.contains(message.event()) && sender.kind() != Principal.Kind.NODE
                ? Read.bad(
                        Malformed.FORBIDDEN,
                        "event",
                        message.event() + " is an event of the node itself: choose another name")
                : Read.good(message);
    }
}
