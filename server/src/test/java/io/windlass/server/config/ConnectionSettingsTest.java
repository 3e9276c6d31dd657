package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionSettingsTest {
    private static final long HEAP = 8_192_000_000L;

    @Test
    void aLargeHeapTakesMoreConnectionsUnlessASettingCapsThem() {
        int all = FileLimit.connections(60_000, FileLimit.max());
        assertEquals(List.of(all, all / 2), limits(Map.of()));
        assertEquals(List.of(100, 5_000), limits(Map.of(Setting.HTTP_CONNECTIONS, "100")));
        assertEquals(
                Math.min(all, 10_000),
                limits(Map.of(Setting.HTTP_CONNECTIONS, "10000")).get(0));
    }

    private static List<Integer> limits(Map<Setting, String> set) {
        Settings settings = new Settings(set);
        var sizes = HttpConfig.of(settings, MemoryBudget.of(settings, Systems.of(settings), HEAP))
                .settings()
                .sizes();
        return List.of(sizes.connections(), sizes.addressConnections());
    }
}
