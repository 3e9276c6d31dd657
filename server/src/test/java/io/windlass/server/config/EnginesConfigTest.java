package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnginesConfigTest {
    @Test
    void addressesOfEnginesAreTakenAsTheirClientsKnowThem() {
        for (String servers : List.of("kafka:9092", "a:1,b:2", "a:1, b:2", "[::1]:9092")) {
            assertEquals(
                    servers,
                    EnginesConfig.kafka(set("kafka.servers=" + servers))
                            .orElseThrow()
                            .servers());
        }
        assertTrue(
                EnginesConfig.redis(set("redis.server=rediss://:word@cache/2")).isPresent());
    }

    @Test
    void anAddressThatCanNeverWorkIsRefused() {
        assertThrows(SettingsException.class, () -> EnginesConfig.kafka(set("kafka.servers=no-port")));
        assertThrows(SettingsException.class, () -> EnginesConfig.redis(set("redis.server=cache:6379")));
    }

    @Test
    void locationsInARedisNeedItsAddress() {
        for (String backend : List.of("redis", "valkey")) {
            Settings settings = set("friends.backend=" + backend);
            assertThrows(SettingsException.class, () -> FriendsConfig.of(settings), backend);
        }
    }

    @Test
    void aTopicNeedsBrokers() {
        Settings settings = set("wallet.topic=money");
        assertThrows(SettingsException.class, () -> EnginesConfig.ledger(settings));
        assertTrue(EnginesConfig.ledger(set("kafka.servers=a:1")).isEmpty());
    }

    private static Settings set(String setting) {
        return new SettingsReader().arguments(List.of("--set", setting)).settings();
    }
}
