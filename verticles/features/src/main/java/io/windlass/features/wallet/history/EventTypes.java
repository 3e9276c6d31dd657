package io.windlass.features.wallet.history;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.CurrencyEvent;
import io.windlass.features.wallet.accounts.StripingEvent;
import io.windlass.features.wallet.holds.BranchPaid;
import io.windlass.features.wallet.holds.CaptureEvent;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.PartEnded;
import io.windlass.features.wallet.holds.PartHeard;
import io.windlass.features.wallet.holds.PartTried;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.NotedRefused;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.TransferRefused;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.legacy.TransferReserved;
import io.windlass.features.wallet.orders.AccountOrdered;
import io.windlass.features.wallet.orders.TransferOrdered;
import io.windlass.features.wallet.saga.ReserveRefused;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.webhook.AnnouncedEvents;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of the wallet's events, as clients name them. */
public final class EventTypes {
    /** Every event of the wallet. */
    public static final List<MessageType<Event<Wallets>>> ALL = MessageTypes.of(
            AccountEvent.class,
            StripingEvent.class,
            Transferred.class,
            TransferRefused.class,
            TransferNoted.class,
            NotedRefused.class,
            TransferReserved.class,
            ReserveRefused.class,
            TransferEnded.class,
            GroupEvent.class,
            HoldGroupEvent.class,
            CurrencyEvent.class,
            CreditDecided.class,
            TransferOrdered.class,
            AccountOrdered.class,
            HoldEvent.class,
            GroupHeard.class,
            BranchTried.class,
            BranchEnded.class,
            BranchPaid.class,
            PartTried.class,
            PartEnded.class,
            PartHeard.class,
            CaptureEvent.class,
            IdsClaimed.class);

    /** Parses comma-separated names of logged and of business events. */
    static final FieldType<EventSelection> NAMES = new Names();

    private EventTypes() {}

    /** The numbers of some types. */
    static Set<Integer> numbers(String... names) {
        List<String> wanted = List.of(names);
        Set<Integer> numbers = ALL.stream()
                .filter(type -> wanted.contains(type.name()))
                .map(MessageType::number)
                .collect(Collectors.toSet());
        Invariant.hold(numbers.size() == names.length, "an event type has another name");
        return numbers;
    }

    private static final class Names implements FieldType<EventSelection> {
        private final SortedMap<String, Integer> numbers = new TreeMap<>();

        private final List<String> names = Stream.concat(EventNames.ALL.stream(), AnnouncedEvents.NAMES.stream())
                .toList();

        Names() {
            for (MessageType<Event<Wallets>> type : ALL) {
                numbers.put(type.name(), type.number());
            }
        }

        @Override
        public Read<EventSelection> read(String name, Object raw) {
            Set<Integer> logged = new HashSet<>();
            Set<String> business = new HashSet<>();
            for (String one : String.valueOf(raw).split(",", -1)) {
                List<String> matches = names.stream()
                        .filter(known -> known.equals(one) || one.equals(known.substring(0, known.indexOf('.')) + ".*"))
                        .toList();
                if (numbers.containsKey(one)) {
                    logged.add(numbers.get(one));
                } else if (!matches.isEmpty()) {
                    business.addAll(matches);
                } else {
                    return Read.bad(
                            INVALID_FIELD,
                            name,
                            name
                                    + " must be among "
                                    + String.join(",", names)
                                    + ","
                                    + String.join(",", numbers.keySet()));
                }
            }
            return Read.good(new EventSelection(logged, business));
        }

        @Override
        public Document schema() {
            return out -> out.text("type", "string");
        }
    }
}
