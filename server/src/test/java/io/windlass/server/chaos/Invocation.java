package io.windlass.server.chaos;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The options of {@code scripts/chaos}, which are whole numbers. */
public final class Invocation {
    private static final String NODES = "--nodes";
    private static final String SEED = "--seed";

    private Invocation() {}

    /**
     * Parses the options; exits with the usage text on an unknown one.
     *
     * @param usual the default values; a missing seed is chosen anew instead, and {@code --nodes}
     *     must equal its default
     */
    public static Map<String, Long> read(String[] arguments, Map<String, Long> usual, String usage) {
        Optional<Map<String, Long>> options =
                options(arguments, usual).filter(given -> given.get(NODES).equals(usual.get(NODES)));
        if (options.isEmpty()) {
            System.err.println(usage);
            System.exit(2);
        }
        return options.orElseThrow();
    }

    private static Optional<Map<String, Long>> options(String[] arguments, Map<String, Long> usual) {
        Map<String, Long> options = new HashMap<>(usual);
        options.put(SEED, System.nanoTime() % 1_000_000);
        for (int i = 0; i < arguments.length; i += 2) {
            boolean isNumber = i + 1 < arguments.length && arguments[i + 1].matches("[0-9]{1,9}");
            if (!options.containsKey(arguments[i]) || !isNumber) {
                return Optional.empty();
            }
            options.put(arguments[i], Long.parseLong(arguments[i + 1]));
        }
        return Optional.of(options);
    }
}
