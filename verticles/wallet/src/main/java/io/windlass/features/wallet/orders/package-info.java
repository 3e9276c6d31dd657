/**
 * Other features send orders to the wallet with these types, over {@code
 * io.windlass.kernel.channel}:
 *
 * <pre>
 *   orderer's event                     source's partition            destination's
 *     TransferOrder.send -------------&gt; TransferOrdered, Transferred
 *   orderer's command                     or TransferReserved -----&gt; CreditDecided
 *     (Arrival, TransferOutcome) &lt;----- TransferEnded &lt;------------/
 * </pre>
 *
 * <ol>
 *   <li>The orderer is a {@code ChannelFeature}; its module depends on the wallet's.
 *   <li>Its event calls {@link io.windlass.features.wallet.orders.TransferOrder#send} in {@code
 *       evolve}.
 *   <li>Its command with the number {@code answer} is a {@code ChannelCommand} record of an {@code
 *       Arrival} and a {@link io.windlass.features.wallet.orders.TransferOutcome}. It is delivered
 *       exactly once per order, even across crashes, and its event calls {@code receive}.
 *   <li>Another attempt after a refusal is another order, with another id.
 *   <li>{@link io.windlass.features.wallet.orders.AccountOrder} opens an account that may go below
 *       zero, so that a refund from there is never refused for insufficient funds.
 * </ol>
 */
package io.windlass.features.wallet.orders;
