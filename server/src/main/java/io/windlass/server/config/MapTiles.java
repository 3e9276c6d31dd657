package io.windlass.server.config;

import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import java.util.Optional;

/**
 * The server from which browsers load the streets of the console's maps. The node never calls it.
 *
 * @param template the address of a tile, with {z}, {x} and {y}
 * @param attribution the credit that a map shows, as plain text
 */
public record MapTiles(String template, String attribution) {
    /** The origin goes into a content security policy, so it has none of the characters that mean something there. */
    private static final String FORM =
            "|(?=.*\\{z})(?=.*\\{x})(?=.*\\{y})https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?/([!-z&&[^\"<>\\\\]]|\\{[zxy]})+";

    static Optional<MapTiles> of(Settings settings) {
        String template =
                settings.matching(Setting.CONSOLE_TILES, FORM, "an address like https://tiles.example/{z}/{x}/{y}.png");
        return template.isEmpty()
                ? Optional.empty()
                : Optional.of(new MapTiles(template, settings.text(Setting.CONSOLE_ATTRIBUTION)));
    }

    /** The scheme, host and port. */
    public String origin() {
        return template.substring(0, template.indexOf('/', template.indexOf("//") + 2));
    }
}
