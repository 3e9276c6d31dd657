/**
 * A store of samples: values with a time, each of a series that its labels name.
 *
 * <pre>
 *   SampleBatch --> SampleStore --> SeriesHead of each series     in memory, and in a WriteAheadLog
 *                                       | every half hour, or when memory is short
 *                                       v
 *                                   SampleBlock: a file a flush, of one day, never changed
 *                                       | Compaction: blocks of a day become one
 *                                       v
 *                                   Rollup: minutes, then hours, as long as Retention says
 * </pre>
 *
 * <p>Samples may come late, in any order and repeatedly: a reader puts the samples of all blocks
 * and of the head into order, and the first one of a time counts. A power failure may cost the
 * samples of the last second, which waited for their sync; the end of the process costs none.
 * {@code Conflicts} decides between the first values of several nodes.
 *
 * <p>Prometheus keeps a series' samples in chunks of Gorilla (Pelkonen and others, VLDB 2015). Here
 * a chunk is packed when all of its values are known, so that most are whole numbers of a common
 * power of ten, which take half the space.
 */
package io.windlass.metrics.tsdb;
