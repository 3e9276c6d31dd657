/**
 * Atomic groups of transfers: try, then confirm or cancel (TC/C).
 *
 * <pre>
 *   coordinator                            each participant
 *     GroupTransfer ----------------------> TryBranch
 *     HearBranch, decides <----------------/
 *       \---------------------------------> EndBranch
 * </pre>
 */
package io.windlass.features.wallet.tcc;
