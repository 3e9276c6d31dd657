/**
 * Single transfers between two partitions as format 3 logs them: packed, and carried in runs.
 *
 * <pre>
 *          source's partition                        destination's partition
 *          SourceStepped                             DestinationStepped
 *
 *   Saga   RESERVED            ------- CREDIT ---&gt;   credited, or refused
 *          SETTLED             &lt;------ verdict ---
 *
 *   TC/C   TRIED               ------- TRY ------&gt;   incoming, or refused
 *          DECIDED, CANCELLED  &lt;------ verdict ---
 *                              ------- CONFIRM --&gt;   credited
 *          FINISHED            &lt;------ verdict ---
 * </pre>
 *
 * <p>Only the source keeps rows for an open transfer. The destination needs none, because it takes
 * each step once and in order, and nothing cancels a try that has succeeded.
 *
 * <p>From format 4 on, the log has the steps of a Saga in the compact form {@code SagaStepped}. From format 5 on,
 * a packed Saga begins with {@code SagaQueued}, and shares the row of its run instead of having its own.
 *
 * <p>{@code SagaStep} has what each step of a Saga does. Leaders, followers and replay take the steps through {@code
 * StagedSteps}, which writes the rows that they share once for a group. A single step is a group of one.
 *
 * <p>Readers of the log get each event as the one that format 2 logs for the same step, see {@code
 * ReleasedEvents}. So statements, phases and public events know one form of a transfer.
 */
package io.windlass.features.wallet.runs;
