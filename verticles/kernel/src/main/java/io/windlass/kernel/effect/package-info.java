/**
 * Outbound requests of a partition: mail, webhooks, payment providers.
 *
 * <pre>
 *   event --evolve--> a row that describes the request, with its {@link Retry}
 *                        | committed
 *   EffectFeature ------ an Effect: a {@link OutboundCall} and what its answer leads to
 *                        |
 *   the node that leads -- {@link Outside} --> the world
 *                        |                       | {@link CallResult}
 *   the row changes &lt;--- a command of the feature
 * </pre>
 *
 * <p>Delivery is at least once: a new leader resends a request whose row has not changed. A request
 * therefore carries an id by which the receiver detects duplicates, and the command that records
 * its result must be idempotent. A feature that sends requests has these parts:
 *
 * <pre>
 *   record Wish(Id id, String url, Retry retry) {           // a row
 *     static final RecordTable&lt;Id, Wish&gt; ROWS = ...
 *   }
 *   SortedRecords&lt;Wish&gt; due = wishes.sortedBy(wish -&gt; wish.retry().nextNanos());
 *
 *   public List&lt;Effect&lt;Wishes&gt;&gt; effects(Wishes committed, long nowNanos) {
 *     return committed.due.between(0, nowNanos, 100).stream()
 *         .map(wish -&gt; new Effect&lt;Wishes&gt;(
 *             wish.id() + "/" + wish.retry().attempts(),
 *             HttpCall.post(tenant, wish.url(), "{}"),
 *             result -&gt; new NoteAnswer(wish.id(), wish.retry().attempts(), result.isSuccess())))
 *         .toList();
 *   }
 * </pre>
 *
 * <p>The event of {@code NoteAnswer} removes the row, or puts it back with {@link Retry#again},
 * which schedules the next attempt or gives up. A {@link NodeCall} calls another system of the same
 * node, whichever partition it lives in. An {@link Announcement} goes to webhooks; {@code
 * kernel.webhook} has the outbox for it.
 */
package io.windlass.kernel.effect;
