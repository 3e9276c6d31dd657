package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
    private static final long GIGABYTE = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(longs = {64 << 20, 200 << 20, 512 << 20, 1L << 33, 1L << 40})
    void allPartsTogetherTakeAtMostFourFifthsOfAnyHeapWithAnySystem(long heap) {
        for (String systems : List.of("all", "wallet", "queue", "metrics,places", "hotel")) {
            long taken = 0;
            for (MemoryPool part :
                    budget(heap, Map.of(Setting.SYSTEMS, systems)).pools().values()) {
                assertTrue(part.tryAcquire(part.free()));
                assertFalse(part.tryAcquire(1));
                taken += part.used();
            }

            assertEquals(
                    heap >= 512 << 20 ? 0.8 : heap == 200 << 20 ? 0.66 : 0.5, (double) taken / heap, 0.001, systems);
        }
    }

    @Test
    void onePartTakesAllButTheReservesOfTheOthers() {
        MemoryBudget budget = budget(GIGABYTE, Map.of());

        budget.data(MemoryPart.LIVE).hold(530_000_000);

        assertEquals(0, budget.data(MemoryPart.LIVE).free());
        assertEquals(80_000_000, budget.data(MemoryPart.MONEY).free());
        assertEquals(10_000_000, budget.data(MemoryPart.QUEUE).free());
        assertEquals(20_000_000, budget.pool(MemoryPart.QUERIES).free());
    }

    @Test
    void queriesBorrowFreeMemoryAndCauseNoRefusalOfData() {
        MemoryBudget budget = budget(GIGABYTE, Map.of());

        assertTrue(budget.pool(MemoryPart.QUERIES).tryAcquire(200_000_000));

        assertEquals(600_000_000, budget.data(MemoryPart.MONEY).free());
        assertEquals(420_000_000, budget.data(MemoryPart.MONEY).freeForCaches());
    }

    @Test
    void aSystemThatIsOffLeavesItsReservesToTheOthers() {
        MemoryBudget alone = budget(GIGABYTE, Map.of(Setting.SYSTEMS, "wallet"));

        assertEquals(670_000_000, alone.pool(MemoryPart.MONEY).limit());
        assertEquals(0, alone.pool(MemoryPart.SERIES).limit());
    }

    @Test
    void aNamedPartIsCappedAndLeavesWhatItDoesNotUse() {
        MemoryBudget budget = budget(GIGABYTE, Map.of(Setting.MEMORY_PARTS, "series=50%, live=1"));

        assertEquals(500_000_000, budget.data(MemoryPart.SERIES).free());
        assertEquals(10_000_000, budget.data(MemoryPart.LIVE).free());
        assertEquals(600_000_000, budget.data(MemoryPart.MONEY).free());
    }

    @Test
    void theSettingsOfReleasedVersionsKeepTheirMeaning() {
        MemoryBudget budget = budget(
                GIGABYTE,
                Map.of(
                        Setting.MEMORY_TABLES, "80000000",
                        Setting.HTTP_BODIES_BYTES, "268435456",
                        Setting.HTTP_CONNECTIONS, "50000"));

        assertEquals(80_000_000, budget.pool(MemoryPart.MONEY).limit());
        assertEquals(20_000_000, budget.pool(MemoryPart.LIVE).limit());
        assertEquals(10_000_000, budget.pool(MemoryPart.QUEUE).limit());
        assertEquals(268_435_456, budget.pool(MemoryPart.REQUESTS).limit());
        assertEquals(50_000, budget.connections());
    }

    @Test
    void aTenantStopsAtItsShareAndAllTenantsAtThePart() {
        MemoryPool series = budget(
                        GIGABYTE,
                        Map.of(Setting.MEMORY_TENANTS, "7=20%,default=50%", Setting.MEMORY_PARTS, "series=11%"))
                .pool(MemoryPart.SERIES);

        assertTrue(series.ofTenant(7).tryAcquire(22_000_000));
        assertFalse(series.ofTenant(7).tryAcquire(1));
        assertTrue(series.ofTenant(7).shortage().contains("memory.tenants"));
        assertTrue(series.ofTenant(1).tryAcquire(55_000_000));
        assertFalse(series.ofTenant(2).tryAcquire(34_000_000));
        assertTrue(series.ofTenant(2).shortage().contains("memory.parts"));
        assertEquals(0, series.ofTenant(2).used());
        series.ofTenant(7).release(1_000_000);
        assertTrue(series.ofTenant(2).tryAcquire(34_000_000));
        assertEquals(series.limit(), series.used());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MEMORY_PARTS | serie=5% | the parts are money, live",
                "MEMORY_PARTS | series=0% | 1 to 100 percent",
                "MEMORY_PARTS | series=64MB | 1 to 100 percent",
                "MEMORY_PARTS | live=5%,live=6% | each name once",
                "MEMORY_PARTS | queries=50%,requests=30% | at most 70%",
                "MEMORY_TENANTS | shop=5% | a tenant's number",
                "SYSTEMS | wallet,kafka | the systems are wallet, payments"
            })
    void aWrongSettingNamesWhatIsPossible(Setting setting, String value, String advice) {
        String message = assertThrows(SettingsException.class, () -> budget(GIGABYTE, Map.of(setting, value)))
                .getMessage();

        assertTrue(message.contains(advice), message);
    }

    @Test
    void aSystemBringsThoseThatItNeeds() {
        Systems systems = Systems.of(new Settings(Map.of(Setting.SYSTEMS, "Hotels, alerts")));

        assertEquals(List.of("wallet", "payments", "hotel", "metrics"), systems.words());
    }

    private static MemoryBudget budget(long heap, Map<Setting, String> set) {
        Settings settings = new Settings(set);
        return MemoryBudget.of(settings, Systems.of(settings), heap);
    }
}
