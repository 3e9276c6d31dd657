/**
 * Sends for several logs, which are atomic by a transactional outbox.
 *
 * <pre>
 *   source: one of the logs                  each log with messages
 *                         --- plan ---&gt;     CheckParcel
 *   StageParcels
 *                         --- plan ---&gt;     DeliverParcel
 *   ConfirmParcels
 * </pre>
 *
 * <p>A parcel has the messages of a request for one log. Before {@code StageParcels} no log has a
 * message, and after it every log will: errands deliver the parcels that stay unconfirmed.
 */
package io.windlass.features.queue.outbox;
