/**
 * {@code scripts/import}: detects the kind of a file, and books journals and bank exports.
 *
 * <pre>
 *   Journal, JournalTransaction \
 *                           ImportedTransfer ... -> BookImport -> NodeApi
 *   BankFile, BankHeading  /
 * </pre>
 *
 * <p>The whole file is read and checked before the first transfer, because money cannot be taken
 * back. A file that can be read in two ways is refused with the line and the option to use.
 */
package io.windlass.server.imports;
