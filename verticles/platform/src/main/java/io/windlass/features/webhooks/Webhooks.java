package io.windlass.features.webhooks;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The webhooks of one partition with their deliveries. */
public final class Webhooks {
    static final RowType<DecidedId> IDS = DecidedId.rows("webhook-messages");

    static final List<RowType<?>> TABLES = List.of(
            Webhook.ROWS, Webhook.Book.ROWS, Delivery.ROWS, Line.ROWS, IDS, Standing.ROWS, Cursor.ROWS, Tally.ROWS);

    /** The maximum number of pending deliveries per webhook in format 3; further messages are dropped. */
    static final int WAITING_MAX = 10_000;

    /** The lines of so many removed webhooks leave together. */
    static final int FORGOTTEN_AT_ONCE = 100;

    /** Names the line with the highest id of all forgotten ones. New lines continue from it. */
    private static final Webhook.Id FORGOTTEN = new Webhook.Id(0, "");

    final Records<Webhook.Id, Webhook> webhooks;
    final Records<Integer, Webhook.Book> books;
    final Records<Delivery.Id, Delivery> deliveries;
    final Records<Webhook.Id, Line> lines;
    final Records<Webhook.Id, Standing> standings;
    final Records<Webhook.Id, Cursor> cursors;
    final Records<Webhook.Id, Tally> tallies;
    final OwnEvents own;
    final Sealing sealing;
    final DecidedIds ids;
    final DeliveryIndex index;
    private final SortedRecords<Webhook> byNumber;

    /**
     * A webhook's delivery counters. Ids are never reused: see {@link #FORGOTTEN}.
     *
     * @param last the id of the latest delivery
     * @param waiting the number of pending deliveries
     */
    record Line(Webhook.Id webhook, long last, int waiting) {
        static final RecordTable<Webhook.Id, Line> ROWS = RecordTable.of("webhook-lines", Webhook.Id.class, Line.class);
    }

    Webhooks(TableSource source, OwnEvents own, Sealing sealing) {
        this.sealing = sealing;
        this.own = own;
        this.cursors = Cursor.ROWS.in(source);
        this.tallies = Tally.ROWS.in(source);
        this.webhooks = Webhook.ROWS.in(source);
        this.byNumber = webhooks.sortedBy(Webhook::number);
        this.books = Webhook.Book.ROWS.in(source);
        this.deliveries = Delivery.ROWS.in(source);
        this.lines = Line.ROWS.in(source);
        this.standings = Standing.ROWS.in(source);
        this.ids = new DecidedIds(source, IDS);
        this.index = new DeliveryIndex(deliveries);
    }

    /** The names of a tenant's webhooks. */
    Webhook.Book book(int tenant) {
        return books.find(tenant).orElseGet(() -> new Webhook.Book(tenant, List.of()));
    }

    /** The enabled webhooks that subscribe to {@code event} and whose backlog is not full. */
    List<Webhook> wanting(int tenant, String event) {
        return book(tenant).webhookIds().stream()
                .map(id -> webhooks.find(new Webhook.Id(tenant, id)).orElseThrow())
                .filter(webhook -> webhook.wish().wants(event))
                .filter(webhook -> !standing(webhook.id()).isDisabled())
                .filter(webhook -> line(webhook.id()).waiting() < WAITING_MAX)
                .toList();
    }

    Standing standing(Webhook.Id webhook) {
        return standings.find(webhook).orElseGet(() -> new Standing(webhook, false, "", 0, Optional.empty()));
    }

    Cursor cursor(Webhook.Id webhook) {
        return cursors.find(webhook).orElseGet(() -> new Cursor(webhook, 0, false, 0, List.of(), List.of()));
    }

    Tally tally(Webhook.Id webhook) {
        return tallies.find(webhook).orElseGet(() -> new Tally(webhook, 0, 0, 0, ""));
    }

    /** Records a message. Webhooks without a cursor get their delivery at once. */
    void announce(WebhooksCommand.Announce message, long number, Moment moment) {
        ids.add(message, moment);
        Delivery.News news = new Delivery.News(number, moment.timeNanos(), message.event(), message.data());
        wanting(message.tenant(), message.event()).stream()
                .filter(webhook -> !cursor(webhook.id()).hasStarted())
                .forEach(webhook -> add(webhook, news, Optional.empty(), moment));
    }

    /** The webhook of a delivery, unless it was removed. */
    Optional<Webhook> webhookOf(Delivery delivery) {
        return webhooks.find(delivery.id().webhook()).filter(webhook -> webhook.number() == delivery.webhook());
    }

    /** Queues a delivery of {@code news} to {@code webhook}. */
    void add(Webhook webhook, Delivery.News news, Optional<Place> before, Moment moment) {
        Line line = line(webhook.id());
        long number = line.last() + 1;
        lines.put(new Line(line.webhook(), number, line.waiting()));
        put(new Delivery(
                new Delivery.Id(webhook.id().tenant(), webhook.id().webhookId(), number),
                webhook.number(),
                news,
                Delivery.Status.PENDING,
                "",
                Retry.now(moment.timeNanos()),
                before,
                before.isPresent() ? news.data().length() : 0,
                tally(webhook.id()).delivered(),
                0));
    }

    /** Stores a delivery and updates its webhook's pending count. */
    void put(Delivery delivery) {
        boolean waited =
                deliveries.find(delivery.id()).filter(Delivery::isPending).isPresent();
        count(delivery, (delivery.isPending() ? 1 : 0) - (waited ? 1 : 0));
        deliveries.put(delivery);
    }

    void remove(Delivery delivery) {
        count(delivery, delivery.isPending() ? -1 : 0);
        deliveries.remove(delivery.id());
    }

    Line line(Webhook.Id webhook) {
        return lines.find(webhook).orElseGet(() -> new Line(webhook, lastForgotten(), 0));
    }

    private long lastForgotten() {
        return lines.find(FORGOTTEN).map(Line::last).orElse(0L);
    }

    boolean isForgettable(Webhook.Id id) {
        return !id.equals(FORGOTTEN)
                && !webhooks.contains(id)
                && lines.find(id).filter(line -> line.waiting() == 0).isPresent();
    }

    /** The next removed webhooks whose committed lines should leave; none while there are few. */
    List<Webhook.Id> forgettable() {
        List<Webhook.Id> ids = new ArrayList<>();
        long count = lines.count() - webhooks.count() > FORGOTTEN_AT_ONCE ? lines.count() : 0;
        for (int row = 0; row < count && ids.size() < FORGOTTEN_AT_ONCE; row++) {
            Optional.of(lines.at(row).webhook()).filter(this::isForgettable).ifPresent(ids::add);
        }
        return List.copyOf(ids);
    }

    void forget(Webhook.Id id) {
        lines.put(new Line(FORGOTTEN, Math.max(lastForgotten(), line(id).last()), 0));
        lines.removeIfPresent(id);
    }

    /** Whether no committed webhook has this number. */
    boolean isRemoved(long number) {
        return byNumber.between(number, number, 1).isEmpty();
    }

    private void count(Delivery delivery, int change) {
        Line line = line(delivery.id().webhook());
        lines.put(new Line(line.webhook(), line.last(), line.waiting() + change));
    }

    /** The due deliveries. Those of failing webhooks come last, since the requests in flight are limited. */
    Stream<Delivery> sendable(Deadlines deadlines) {
        Map<Long, List<Delivery>> byFailures = index.due(deadlines, this::window).stream()
                .filter(one -> !isPaused(one.id().webhook()))
                .collect(Collectors.groupingBy(
                        one -> tally(one.id().webhook()).failures(), TreeMap::new, Collectors.toList()));
        return byFailures.values().stream().flatMap(List::stream);
    }

    /** Each success widens the window by one, and each of the {@code retried} deliveries lowers its limit by one. */
    private long window(Webhook.Id webhook, long retried, long overloadedAt) {
        Tally tally = tally(webhook);
        int max = standing(webhook).maxConcurrency().orElse(Webhook.CONCURRENCY_DEFAULT);
        int min = Math.min(max, DeliveryIndex.AT_ONCE_MIN);
        return tally.failures() > 0
                ? min
                : Math.max(min, Math.min(max - retried, min + tally.delivered() - overloadedAt));
    }

    private boolean isPaused(Webhook.Id webhook) {
        return standing(webhook).isDisabled() && cursor(webhook).hasStarted();
    }

    /** The committed webhooks of all tenants. */
    List<Webhook> all() {
        return byNumber.between(0, Long.MAX_VALUE, Integer.MAX_VALUE);
    }
}
