/**
 * {@code windlass import}: detects the kind of a file, and books journals and bank exports.
 *
 * <pre>
 *   BookFile -> Journal, JournalTransaction                  \
 *           BankFile, BankHeading, BankRows, BankSigns    > Book -> BookImport -> NodeApi
 *           WiseHistory, CamtFile, OfxFile, Mt940File    /
 * </pre>
 *
 * <p>The whole file is read and checked before the first transfer, because money cannot be taken
 * back. A file that can be read in two ways is refused with the line and the option to use.
 */
package io.windlass.server.imports;
