/**
 * Retention for a log whose feature names the events that it needs. Each replica does it for
 * itself; no row changes, since events keep their sequences.
 *
 * <pre>
 *   kept files              | log: sealed segments        | read by a start
 *   [few] [few] [ moved ]   | [ live ] [ dead ] [ live ]  | [     ] [ open ]
 *     ^ rewritten             ^ moves    ^ goes   ^ stays
 * </pre>
 *
 * <p>{@link io.windlass.kernel.retention.SpaceSurvey} estimates the needed bytes of each file. The
 * log then ends after the last segment that is worth it: segments without needed events are
 * deleted, and the others are renamed into {@link io.windlass.kernel.log.KeptFiles}. A kept file
 * with enough dead bytes is rewritten. Estimates only choose the files; a file goes unread only if
 * no range touches it.
 */
package io.windlass.kernel.retention;
