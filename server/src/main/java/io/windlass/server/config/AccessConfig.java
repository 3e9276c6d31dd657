package io.windlass.server.config;

import io.windlass.edge.access.JwtSettings;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of end users and of the node's owner.
 *
 * @param jwt the identity provider, if there is one
 * @param isLegacy whether every tenant keeps the rights that the first two releases gave it
 * @param egress the way to other programs
 * @param paysUnowned whether a user's token may pay a hotel draft that has no user; empty if the data decides
 * @param sealingKeys the keys of {@code secrets.keys}
 */
public record AccessConfig(
        Optional<JwtSettings> jwt,
        boolean isLegacy,
        EgressSettings egress,
        Optional<Boolean> paysUnowned,
        List<String> sealingKeys) {
    private static final int KEY_CHARS_MIN = 32;

    static AccessConfig of(Settings settings, GroupCounts counts, boolean isLocal) throws IOException {
        boolean isLegacy = switch (settings.text(Setting.ACCESS_LEGACY)) {
            case "auto" -> counts.hasNoOwner();
            // YAML reads a bare off as false.
            case "off", "false" -> false;
            default -> throw new SettingsException("access.legacy is auto or off");
        };
        EgressSettings egress = OutboundConfig.of(settings, isLocal, counts.isBeforeFormat4());
        List<String> keys = settings.list(Setting.SECRETS_KEYS);
        if (keys.stream().anyMatch(key -> key.length() < KEY_CHARS_MIN)) {
            throw new SettingsException("secrets.keys has a key of less than 32 characters: use openssl rand -hex 32");
        }
        return new AccessConfig(
                jwt(settings),
                isLegacy,
                counts.isDrill() ? EgressSettings.of(AddressPolicy.DRILL) : egress,
                settings.onOrOff(Setting.HOTEL_PAY_UNOWNED),
                keys);
    }

    private static Optional<JwtSettings> jwt(Settings settings) {
        List<String> needed = Stream.of(Setting.JWT_KEYS, Setting.JWT_ISSUER, Setting.JWT_AUDIENCE)
                .map(settings::text)
                .toList();
        if (needed.stream().allMatch(String::isEmpty)) {
            return Optional.empty();
        }
        if (needed.contains("")) {
            throw new SettingsException("jwt.keys, jwt.issuer and jwt.audience go together: without the last two,"
                    + " tokens for other applications would be valid");
        }
        try {
            int tenant = Integer.parseUnsignedInt(settings.text(Setting.JWT_TENANT));
            return Optional.of(new JwtSettings(
                    needed.get(0), needed.get(1), needed.get(2), settings.text(Setting.JWT_CLAIM), tenant));
        } catch (NumberFormatException e) {
            throw new SettingsException("jwt.tenant is a number below 2^32");
        }
    }
}
