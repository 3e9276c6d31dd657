package io.windlass.features.wallet.history;

import io.windlass.base.csv.Row;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.PushedEvent;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Any event for streams. Its rows are made on the partition's loop as those of a page are, but once for all streams.
 */
final class PushedRows implements PushedEvent<Wallets> {
    private static final Set<Integer> BUSINESS_SOURCES = EventSelection.BUSINESS.sources();

    private final LoggedEvents.Logged<Wallets> logged;
    private final Event<Wallets> event;
    private final Map<String, List<NamedEventRow>> businessBySubject = new HashMap<>();
    private Optional<NamedEventRow> own = Optional.empty();
    private List<String> changed = List.of();
    private List<String> subjects = List.of();

    /** {@code ofUser} is the row as the user of its account sees it, if at all. */
    private record NamedEventRow(String name, EventRow row, Optional<NamedEventRow> ofUser) implements Row {
        @Override
        public void write(Sink out, Function<Document, byte[]> json) {
            out.raw(json.apply(row.members()));
        }
    }

    PushedRows(LoggedEvents.Logged<Wallets> logged) {
        this.logged = logged;
        this.event = logged.event();
    }

    @Override
    public Moment moment() {
        return logged.moment();
    }

    @Override
    public boolean completeFromCache(Audience audience) {
        return !EventSelection.LOGGED.logged().contains(event.type());
    }

    @Override
    public void complete(Wallets state, Audience audience) {
        changed = AccountStep.all(event).stream()
                .map(step -> state.idOf(step.handle()))
                .toList();
        Set<String> concerned = new LinkedHashSet<>(changed);
        boolean isBusiness = audience.wantsBusinessEvents() && BUSINESS_SOURCES.contains(event.type());
        if (isBusiness) {
            List<BusinessEvent> all = BusinessEvents.of(event, moment(), state);
            keep(EventFilter.EVERYTHING, all);
            all.forEach(one -> concerned.addAll(one.subjects()));
        }
        // A hold without a receiver has an empty one, which is also the subject of everything.
        subjects = concerned.stream()
                .filter(id -> !id.isEmpty() && audience.follows(id))
                .toList();
        if (isBusiness) {
            subjects.forEach(id -> keep(id, BusinessEvents.of(event, id, moment(), state)));
        }
        if (audience.wantsLoggedEvents() && (!subjects.isEmpty() || audience.follows(EventFilter.EVERYTHING))) {
            Supplier<Optional<EventData>> data = () -> EventData.of(event, moment(), state);
            own = (audience.isPast() ? state.reversals().showing(data) : data.get())
                    .map(told -> row(logged.name(), told.tenant(), told.data(), Optional.empty()));
        }
    }

    private void keep(String subject, List<BusinessEvent> events) {
        businessBySubject.put(
                subject,
                events.stream()
                        .map(one ->
                                row(one, BusinessEvents.forUser(one, subject).map(seen -> row(seen, Optional.empty()))))
                        .toList());
    }

    private NamedEventRow row(BusinessEvent told, Optional<NamedEventRow> ofUser) {
        return row(told.name(), Optional.of(told.tenant()), told.data(), ofUser);
    }

    private NamedEventRow row(String name, Optional<Integer> tenant, Document data, Optional<NamedEventRow> ofUser) {
        return new NamedEventRow(name, EventRow.of(name, tenant, moment(), data), ofUser);
    }

    @Override
    public List<String> subjects() {
        return subjects;
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Row> rows(EventFilter<Wallets> filter) {
        StreamFilter wanted = (StreamFilter) filter;
        boolean isChanged = wanted.subject().equals(EventFilter.EVERYTHING) || changed.contains(wanted.subject());
        if (!isChanged && wanted.isOnTrail()) {
            return List.of();
        }
        List<Row> rows = new ArrayList<>();
        if (isChanged && wanted.takesLogged(event.type())) {
            own.filter(one -> one.row.isFor(wanted.tenant())).ifPresent(rows::add);
        }
        for (NamedEventRow one : businessBySubject.getOrDefault(wanted.subject(), List.of())) {
            if (wanted.takesBusiness(event.type(), one.name) && one.row.isFor(wanted.tenant())) {
                (wanted.isOfUser() ? one.ofUser : Optional.of(one)).ifPresent(rows::add);
            }
        }
        return rows;
    }
}
