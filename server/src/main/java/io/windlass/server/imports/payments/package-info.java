/**
 * Reads payments from CSV files as banks, spreadsheets and people save them.
 *
 * <pre>
 *   PaymentFormat   encoding, separator, columns and decimal mark of a file
 *   PaymentFile     reads the file in its format, one PaymentLine after the other
 * </pre>
 *
 * <p>The format is found for the file as a whole before the first payment is read, since one row
 * alone does not show what 1.250 or 1,250 means. A file that can be read in two ways is refused
 * with the line and the way to make it clear.
 */
package io.windlass.server.imports.payments;
