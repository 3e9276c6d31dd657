package io.windlass.server.config;

import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The systems that a node serves. Keys and webhooks belong to every node.
 *
 * @param on those of the setting, and the systems that they need
 */
public record Systems(Set<Name> on) {
    /** Every system. */
    public static final Systems ALL = new Systems(EnumSet.allOf(Name.class));

    /** The systems in grants, on or off. The settings have keys, and are read before any feature is loaded. */
    public static final GrantSystems IN_GRANTS = new GrantSystems(
            Stream.concat(ALL.words().stream(), Stream.of("alerts", "webhooks", "users", Grant.KEYS))
                    .toList(),
            List.of("wallet", "hotel", "leaderboards", "queue"),
            List.of(Broker.VIEW, Broker.GROUP),
            "metrics:read");

    /** A system that can be switched off; its word is the one that grants use. */
    public enum Name {
        WALLET(GroupKind.MONEY),
        PAYMENTS(GroupKind.MONEY),
        HOTEL(GroupKind.MONEY),
        LEADERBOARDS(GroupKind.LIVE),
        FRIENDS(GroupKind.LIVE),
        PLACES(GroupKind.LIVE),
        QUEUE(GroupKind.QUEUE),
        METRICS(GroupKind.METRICS);

        private final GroupKind group;

        Name(GroupKind group) {
            this.group = group;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether grants name this system by {@code other}. */
        public boolean isNamed(String other) {
            return of(other).equals(Optional.of(this));
        }

        /** The system with this word, in the singular or the plural. Alerts are part of metrics. */
        static Optional<Name> of(String word) {
            String stem = stem(word);
            return stem.equals("alert")
                    ? Optional.of(METRICS)
                    : Arrays.stream(values())
                            .filter(one -> stem(one.word()).equals(stem))
                            .findAny();
        }

        private static String stem(String word) {
            return word.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
        }
    }

    public static Systems of(Settings settings) {
        List<String> words = settings.list(Setting.SYSTEMS);
        if (words.isEmpty() || words.equals(List.of("all"))) {
            return ALL;
        }
        Set<Name> on = EnumSet.noneOf(Name.class);
        words.forEach(word -> on.add(Name.of(word).orElseThrow(() -> unknown(word))));
        if (on.contains(Name.HOTEL)) {
            on.add(Name.PAYMENTS);
        }
        if (on.contains(Name.PAYMENTS)) {
            on.add(Name.WALLET);
        }
        return new Systems(on);
    }

    private static SettingsException unknown(String word) {
        return new SettingsException("systems has " + word + "; the systems are " + String.join(", ", ALL.words()));
    }

    public boolean has(Name system) {
        return on.contains(system);
    }

    /** Whether a system that is on lives in the group. */
    public boolean uses(GroupKind group) {
        return on.stream().anyMatch(system -> system.group == group);
    }

    /** Whether the node serves the routes of the system that grants name by {@code word}. */
    public boolean serves(String word) {
        return Name.of(word).map(on::contains).orElse(true);
    }

    public List<String> words() {
        return on.stream().map(Name::word).toList();
    }
}
