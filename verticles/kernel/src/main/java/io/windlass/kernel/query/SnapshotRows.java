package io.windlass.kernel.query;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The rows of one table in a snapshot on the disk. Used like {@link LoggedEvents}.
 *
 * @param sequence of the newest event in it
 * @param parts the number of its parts, each of a few MiB
 * @param part reads one, from 0; empty if it is damaged, or the snapshot has been deleted meanwhile
 */
public record SnapshotRows<R>(long sequence, int parts, IntFunction<Optional<List<R>>> part) {}
