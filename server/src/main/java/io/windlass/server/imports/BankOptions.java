package io.windlass.server.imports;

import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that supply what a bank export or journal may leave unstated. */
final class BankOptions {
    @Option(
            names = "--account",
            paramLabel = "ID",
            description = "the account that a bank's CSV is about (${DEFAULT-VALUE})")
    String account = "assets:bank";

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "of amounts without one, or with a sign such as $")
    Optional<String> currency = Optional.empty();

    @Option(
            names = "--decimal",
            paramLabel = ".|,",
            description = "if the amounts do not tell what 1.250 means")
    Optional<Character> decimal = Optional.empty();

    @Option(
            names = "--dates",
            paramLabel = "DMY|MDY|YMD",
            description = "if the dates do not tell what 01/02/2026 means")
    Optional<DateOrder> dates = Optional.empty();
}
