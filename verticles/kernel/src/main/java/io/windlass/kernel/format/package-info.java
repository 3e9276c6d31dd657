/**
 * Tracks which format a partition's events are written in, so that nodes of two versions can run
 * together.
 *
 * <p>A build reads every format up to its newest, and a format only ever adds messages and versions
 * ({@link io.windlass.kernel.rule.MessageType#format}). The leader writes none of them before
 * {@link io.windlass.kernel.format.RaiseFormat} is logged, which an operator asks for when all
 * nodes can read them. Until then, any node can be rolled back to the previous version.
 *
 * <p>A build writes two formats: its own and that of the previous release. With older data, a cluster node decides
 * nothing but the raise to {@link io.windlass.kernel.format.FormatFeature#OLDEST_WRITTEN}, which it sends by itself.
 */
package io.windlass.kernel.format;
