package io.windlass.features.wallet.history;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.CurrencyEvent;
import io.windlass.features.wallet.accounts.StripingEvent;
import io.windlass.features.wallet.holds.BranchPaid;
import io.windlass.features.wallet.holds.CaptureEvent;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.HoldGroupWithdrawn;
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
import io.windlass.features.wallet.tcc.GroupWithdrawn;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
            GroupWithdrawn.class,
            HoldGroupWithdrawn.class,
            BranchTried.class,
            BranchEnded.class,
            BranchPaid.class,
            PartTried.class,
            PartEnded.class,
            PartHeard.class,
            CaptureEvent.class,
            IdsClaimed.class);

    private static final SortedMap<String, Integer> NUMBERS = new TreeMap<>(
            ALL.stream().collect(Collectors.toMap(MessageType::name, MessageType::number, (one, same) -> same)));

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

    /** Names of logged and business events, with commas between them. */
    public static final class Names implements FieldType<Optional<String>> {
        public static final String EXAMPLE = EventNames.TRANSFER_SUCCEEDED;

        private final List<String> businessNames;

        /** Accepts the wallet's names, and those that other systems have {@code announced}. */
        public Names(Set<String> announced) {
            businessNames =
                    Stream.concat(EventNames.ALL.stream(), announced.stream()).toList();
        }

        /** The events that a valid list of names selects. */
        public EventSelection select(String names) {
            Set<Integer> logged = new HashSet<>();
            Set<String> business = new HashSet<>();
            for (String one : names.split(",", -1)) {
                Optional.ofNullable(NUMBERS.get(one)).ifPresent(logged::add);
                business.addAll(matches(one));
            }
            return new EventSelection(logged, business, false);
        }

        private List<String> matches(String pattern) {
            return businessNames.stream()
                    .filter(known ->
                            known.equals(pattern) || pattern.equals(known.substring(0, known.indexOf('.')) + ".*"))
                    .toList();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public Read<Optional<String>> read(String name, Object raw) {
            if (raw == NULL) {
                return Read.good(Optional.empty());
            }
            String names = String.valueOf(raw);
            return Stream.of(names.split(",", -1))
                            .allMatch(one ->
                                    NUMBERS.containsKey(one) || !matches(one).isEmpty())
                    ? Read.good(Optional.of(names))
                    : Read.bad(
                            INVALID_FIELD,
                            name,
                            name + " must be among " + String.join(",", businessNames) + ","
                                    + String.join(",", NUMBERS.keySet()));
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "string");
                out.texts("examples", List.of(EXAMPLE));
            };
        }
    }
}
