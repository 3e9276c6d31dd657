/** The packing of a record's values into the 64-bit words of a row. */
package io.windlass.kernel.record.words;
