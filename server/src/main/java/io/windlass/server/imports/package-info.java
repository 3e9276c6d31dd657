/**
 * {@code windlass import}: detects the kind of a file, and books journals and bank exports.
 *
 * <pre>
 *   BookFile -> Journal, JournalTransaction                  \
 *           BankFile, BankHeading, BankRows, BankSigns    > Book -> BookImport -> NodeApi
 *           WiseHistory, CamtFile, OfxFile, Mt940File    /
 * </pre>
 *
 * <p>{@code BookImport} asks {@code BankIds} which rows are known: first by their balances ({@code BankHistory}), then
 * by their likeness. {@code BookAccounts} opens the accounts.
 *
 * <p>The whole file is read and checked before the first transfer, because money cannot be taken
 * back. A file that can be read in two ways is refused with the line and the option to use.
 */
package io.windlass.server.imports;
