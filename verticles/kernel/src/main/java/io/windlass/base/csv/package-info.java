/**
 * Reads CSV as programs and people save it, on Commons CSV: any common separator, UTF-8 or UTF-16,
 * and titles above the header row.
 *
 * <p>Each caller decides what to do with a doubtful file.
 */
package io.windlass.base.csv;
