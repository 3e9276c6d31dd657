package io.windlass.kernel.webhook;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The events that systems announce. Each is logged with its payload in the lowest partition of money. */
public final class AnnouncedEvents {
    /** The message numbers of logged announcements. */
    public static final Set<Integer> TYPES = Set.of(0x0A83, 0x0A87);

    public static final List<String> NAMES = Stream.of(
                    names("reservation", "paid changed checked_in checked_out no_show cancelled"),
                    names("reservation", "refunded refund_failed disputed charged_back payment_failed"),
                    names("leaderboard", "season_ended season_corrected"),
                    names("payment", "succeeded failed cancelled refunded corrected"),
                    names("refund", "failed"),
                    names("dispute", "opened won lost closed"),
                    names("payout", "paid failed"),
                    names("reconciliation", "ended"),
                    names("alert", "firing resolved"))
            .flatMap(Function.identity())
            .toList();

    private AnnouncedEvents() {}

    /** The system whose grant lets a key read an event. */
    public static String system(String name) {
        return switch (name.substring(0, name.indexOf('.'))) {
            case "reservation" -> "hotel";
            case "leaderboard" -> "leaderboards";
            case "alert" -> "alerts";
            default -> "payments";
        };
    }

    private static Stream<String> names(String subject, String verbs) {
        return Stream.of(verbs.split(" ", -1)).map(verb -> subject + "." + verb);
    }
}
