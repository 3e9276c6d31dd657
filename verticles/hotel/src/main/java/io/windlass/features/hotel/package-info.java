/**
 * Hotels: types of rooms, nights with a rate and rooms of their own, and reservations that are paid
 * from the wallet or at the payment provider.
 *
 * <pre>
 *   hotels        number, terms, account, price steps
 *   room-types    number, rooms, rate
 *   night blocks  type of room, 32 days   taken rooms, and what differs from the type
 *   reservations  stay, price of each night, state
 *
 *   DRAFT --pay--> PENDING --money has moved--> PAID --cancel--> CANCELLED --refund--&gt; wallet
 *     |  &lt;--refused--/
 *     \--time is over--> EXPIRED --a day later--> no row
 * </pre>
 *
 * <p>A hotel lives in one partition, and so do its reservations, whose ids begin with the hotel's.
 * The check of a night and the reservation are one decision there, so nothing is locked and no room
 * is sold twice.
 *
 * <p>Money moves by orders to the wallet ({@link
 * io.windlass.features.wallet.orders.TransferOrder}): a reservation is PAID if and only if the
 * transfer was, whatever is killed in between. A guest who pays at the provider does so by an order
 * to the payment system ({@link io.windlass.features.payment.orders.PaymentOrder}), which reports
 * the charge. A charge for a cancelled reservation is refunded.
 *
 * <p>A paid stay goes on to CHECKED_IN and CHECKED_OUT, or to NO_SHOW. Its bill has its lines and one
 * balance: events change charges or payments, and a surplus goes back to the guest. A change that costs more holds the
 * rooms of both stays until it is paid.
 *
 * <p>Events know no time zones: a decision finds the hotel's date, and its event has the result.
 */
package io.windlass.features.hotel;
