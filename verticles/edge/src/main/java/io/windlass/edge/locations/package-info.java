/**
 * The past locations of subjects, by day: see {@link io.windlass.kernel.spi.locations.Trails}.
 *
 * <pre>
 *   trails/2026-12-22.trail    header | record | record | ...      DayFile
 *   trails/2026-12-21.trail
 *   trails/2026-12-21.index    (thing, its last record), sorted    DayIndex
 * </pre>
 *
 * <p>Every node stores all steps: {@link io.windlass.edge.locations.TrailPeers} replicates them,
 * and {@link io.windlass.edge.locations.TrailCatchUp} fetches those missed during downtime.
 *
 * <p>A record holds the steps of one subject that arrived within a second and links to that
 * subject's previous record, so a read touches no other subjects. The current day has no index
 * file: its index is in memory and is rebuilt by scanning after a crash.
 */
package io.windlass.edge.locations;
