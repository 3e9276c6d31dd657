/**
 * {@code scripts/chaos year}: a business uses all systems through a year of shifted clock.
 *
 * <p>{@code YearCampaign} moves the clock from one {@code BusinessDay} to the next. On each, every {@code Department}
 * sends its requests and notes in its model what it is owed. Meanwhile a {@code Milestone} may change the nodes of the
 * {@code Deployment}. Each month ends with an audit of all models, and the year with one of the {@code Footprint}.
 * A fault does not end the run: {@code Findings} collects them all.
 *
 * <p>Only the wall clock is shifted. Timers that count elapsed time, such as that of the daily scrub, see minutes.
 */
package io.windlass.server.chaos.year;
