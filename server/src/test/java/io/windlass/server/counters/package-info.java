/** Guards speed without a clock: counts what an operation costs, and holds it to its {@code Cost}. */
package io.windlass.server.counters;
