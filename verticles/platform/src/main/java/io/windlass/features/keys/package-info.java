/**
 * API keys on the log, the secret that signs tokens, and the audit trail.
 *
 * <p>Everything lives in the lowest partition of {@code money}. Each node publishes its committed
 * keys as a {@link io.windlass.kernel.endpoint.KeyRing}, which the ports read.
 *
 * <p>The audit trail takes no memory: each action names the one before it, overall and in its
 * tenant, and a list follows these links through the log.
 */
package io.windlass.features.keys;
