/**
 * Kafka's transactions, by two-phase commit.
 *
 * <pre>
 *   coordinator                        each log with messages or offsets
 *   ExtendTransaction  --- plan ---&gt;   EnlistProducer, then Send and StageOffsets
 *   EndTransaction     --- errand -&gt;   WriteMarkers
 *   ConfirmMarkers     &lt;-----------
 * </pre>
 *
 * <p>The coordinator knows a log before that log takes anything, so every transaction gets its
 * markers. The coordinator's own log takes both steps in one command.
 */
package io.windlass.features.queue.transactions;
