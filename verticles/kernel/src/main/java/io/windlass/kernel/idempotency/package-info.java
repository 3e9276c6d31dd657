/** The logged history of each {@code Idempotency-Key}. The edge decides what a retry gets. */
package io.windlass.kernel.idempotency;
