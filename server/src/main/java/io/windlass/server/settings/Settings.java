package io.windlass.server.settings;

import io.windlass.base.wire.Urls;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The values in effect. Immutable. */
public final class Settings {
    private static final String OUTSIDE = "(peers|directory|kafka|redis|backup|metrics.forward)[.].*|.*[.]backend"
            + "|(wallet|wallet.events|friends.history|metrics.kafka).topic|log.archive.store|queue.advertised|http.url";

    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final Map<Setting, String> places;

    /** These values, and the defaults of all others. */
    public Settings(Map<Setting, String> set) {
        this(set, Map.of());
    }

    /** The same, with the file and line of some values, for errors. */
    Settings(Map<Setting, String> set, Map<Setting, String> places) {
        this.places = Map.copyOf(places);
        for (Setting setting : Setting.values()) {
            values.put(setting, set.getOrDefault(setting, setting.defaultValue()));
        }
    }

    /** A copy without peers, stores and engines: all that a node reaches otherwise than by its checked way out. */
    public Settings isolated() {
        Map<Setting, String> kept = new EnumMap<>(values);
        kept.keySet().removeIf(setting -> setting.key().matches(OUTSIDE));
        return new Settings(kept);
    }

    /** A value as text. */
    public String text(Setting setting) {
        return values.get(setting);
    }

    /** Whether a setting has its default value. */
    public boolean isDefault(Setting setting) {
        return values.get(setting).equals(setting.defaultValue());
    }

    /** Splits a value at commas, dropping empty items. */
    public List<String> list(Setting setting) {
        return Arrays.stream(values.get(setting).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** A value as a whole number between two bounds, both included. */
    public int number(Setting setting, int min, int max) {
        String wanted = "a whole number from " + min + " to " + max;
        try {
            int number = Integer.parseInt(text(setting));
            if (number < min || number > max) {
                throw wrong(setting, wanted);
            }
            return number;
        } catch (NumberFormatException e) {
            throw wrong(setting, wanted);
        }
    }

    /**
     * The value, which has to match a regular expression.
     *
     * @param wanted the expression in words, for the error
     */
    public String matching(Setting setting, String form, String wanted) {
        if (!text(setting).matches(form)) {
            throw wrong(setting, wanted);
        }
        return text(setting);
    }

    /** A switch, which is empty for {@code auto}. */
    public Optional<Boolean> onOrOff(Setting setting) {
        String word = matching(setting, "auto|on|off|true|false", "auto, on or off");
        return word.equals("auto") ? Optional.empty() : Optional.of(word.matches("on|true"));
    }

    /** Parses a value as a non-negative integer. */
    public long count(Setting setting) {
        return Long.parseLong(matching(setting, "[0-9]{1,18}", "a whole number from 0 on"));
    }

    /** The values that are not the defaults, in one line; secrets are not shown. */
    public String changes() {
        StringJoiner line = new StringJoiner(", ");
        line.setEmptyValue("none");
        values.forEach((setting, value) -> {
            if (!value.equals(setting.defaultValue())) {
                String shown = setting.isHidden() ? "(set, not shown)" : Urls.masked(value);
                line.add(setting.key() + "=" + shown);
            }
        });
        return line.toString();
    }

    private SettingsException wrong(Setting setting, String wanted) {
        String place = places.containsKey(setting) ? " in " + places.get(setting) : "";
        return new SettingsException(setting.key() + place + " is " + text(setting) + ", it has to be " + wanted);
    }
}
