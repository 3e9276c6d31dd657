package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.MessageType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events that a client asks for.
 *
 * @param logged the type numbers of logged events
 * @param business the names of business events
 * @param isOfUser see {@link BusinessEvents#forUser}
 */
public record EventSelection(
        Set<Integer> logged, Set<String> business, @Since(6) boolean isOfUser) {
    /** Without {@code types} a client gets the logged events, so that no movement comes twice. */
    public static final EventSelection LOGGED = new EventSelection(
            EventTypes.ALL.stream().map(MessageType::number).collect(Collectors.toSet()), Set.of(), false);

    /** All business events; each tells of two accounts at most, and of no balance. */
    public static final EventSelection BUSINESS = new EventSelection(Set.of(), Set.copyOf(EventNames.ALL), false);

    public EventSelection ofUser(boolean isUser) {
        return new EventSelection(logged, business, isUser);
    }

    /** The form of {@code /v1/events}, for the events of all accounts or of one. */
    public EventPage.Form form(Optional<String> accountId) {
        return new Events(this, accountId);
    }

    private record Events(EventSelection wanted, Optional<String> account) implements EventPage.Form {
        @Override
        public String list() {
            return "events";
        }

        @Override
        public Optional<String> accountId() {
            return account;
        }

        @Override
        public boolean leavesTrail() {
            return account.isPresent() && !wanted.isOnTrail();
        }

        @Override
        public IntPredicate skipped() {
            return wanted.skipped();
        }

        @Override
        public List<EventRow> rows(LoggedEvents.Logged<Wallets> event, Wallets state) {
            return wanted.rows(event, account, state);
        }

        @Override
        public Optional<EventFilter<Wallets>> filter(int tenant) {
            return announced().isEmpty()
                    ? Optional.of(new StreamFilter(tenant, account.orElse(EventFilter.EVERYTHING), wanted))
                    : Optional.empty();
        }

        @Override
        public List<String> announced() {
            return wanted.announced();
        }
    }

    /** The wanted events of other systems. */
    public List<String> announced() {
        return business.stream()
                .filter(name -> !EventNames.ALL.contains(name))
                .sorted()
                .toList();
    }

    /** Matches the types of the logged events that need not be read. */
    IntPredicate skipped() {
        Set<Integer> read = business.isEmpty() ? logged : sources();
        return type -> !read.contains(type);
    }

    /** The types of the logged events that have to be read. */
    Set<Integer> sources() {
        Set<Integer> read = new HashSet<>(logged);
        business.forEach(name -> read.addAll(BusinessEvents.sources(name)));
        return read;
    }

    /** Whether all wanted events of an account change it, so that its links lead to them. */
    boolean isOnTrail() {
        return business.stream().allMatch(EventSelection::isOnTrail);
    }

    static boolean isOnTrail(String name) {
        return name.equals(EventNames.TRANSFER_SUCCEEDED) || name.startsWith("account.");
    }

    /** The wanted business events of a logged one. */
    List<BusinessEvent> business(LoggedEvents.Logged<Wallets> event, Optional<String> accountId, Wallets state) {
        if (business.isEmpty()) {
            return List.of();
        }
        return accountId
                .map(id -> BusinessEvents.of(event.event(), id, event.moment(), state))
                .orElseGet(() -> BusinessEvents.of(event.event(), event.moment(), state))
                .stream()
                .filter(one -> business.contains(one.name()))
                .flatMap(one -> isOfUser ? BusinessEvents.forUser(one, accountId.orElse("")).stream() : Stream.of(one))
                .toList();
    }

    private List<EventRow> rows(LoggedEvents.Logged<Wallets> event, Optional<String> accountId, Wallets state) {
        List<EventRow> rows = new ArrayList<>();
        if (logged.contains(event.event().type())
                && (accountId.isEmpty()
                        || isOnTrail()
                        || AccountStep.all(event.event()).stream()
                                .anyMatch(step -> state.idOf(step.handle()).equals(accountId.get())))) {
            EventData.of(event.event(), event.moment(), state)
                    .ifPresent(told -> rows.add(EventRow.of(event.name(), told.tenant(), event.moment(), told.data())));
        }
        business(event, accountId, state)
                .forEach(one ->
                        rows.add(EventRow.of(one.name(), Optional.of(one.tenant()), event.moment(), one.data())));
        return rows;
    }
}
