package io.windlass.server.admin;

import io.windlass.edge.access.ApiKey;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.settings.SettingsException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.List;

/**
 * A key for the settings, which is made without a node.
 *
 * @param secret the key that a client sends
 * @param line its hash and its rights, for {@code http.keys}
 */
public record NewKey(String secret, String line) {
    /** The released spelling of {@code keys new}. */
    public static final String ARGUMENT = "--new-key";

    static final String TENANT = "0";
    static final String GRANTS = "read+write";
    static final String SHOWN_ONCE = "key, shown only now:  ";
    private static final String USAGE =
            "a new key takes [tenant [grants]]: tenant is a number below 2^32, and grants are"
                    + " joined by +,"
                    + " as in read+write+score+operate or metrics:read+queue:write:logs-";
    private static final int ARGUMENTS_MAX = 3;

    /** Runs {@code --new-key [tenant [grants]]}. */
    public static void print(List<String> arguments, PrintStream out) {
        if (arguments.size() > ARGUMENTS_MAX) {
            throw new SettingsException(USAGE);
        }
        String tenant = arguments.size() > 1 ? arguments.get(1) : TENANT;
        out.println(
                draw(tenant, arguments.size() > 2 ? arguments.get(2) : GRANTS).text());
    }

    static NewKey draw(String tenant, String grants) {
        KeySecret secret = KeySecret.draw(new SecureRandom());
        ApiKey key = secret.key(tenant, grants, Systems.IN_GRANTS).orElseThrow(() -> new SettingsException(USAGE));
        return new NewKey(secret.text(), key.line());
    }

    String text() {
        return SHOWN_ONCE + secret + "\nline for http.keys:   " + line;
    }
}
