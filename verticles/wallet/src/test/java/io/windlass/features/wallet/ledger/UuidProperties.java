package io.windlass.features.wallet.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

class UuidProperties {
    @Seeds(10)
    void anIdIsAUuidExactlyIfEachOfItsCharactersFits(long seed) {
        Random random = new Random(seed);
        String uuid = new UUID(random.nextLong(), random.nextLong()).toString();
        for (int at = 0; at < uuid.length(); at++) {
            for (String letter : List.of("0", "F", "f", "g", "-", " ", "ü")) {
                String text = uuid.substring(0, at) + letter + uuid.substring(at + 1);
                Optional<String> expected = Optional.of(text.toLowerCase(Locale.ROOT))
                        .filter(lower -> lower.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"));

                assertEquals(expected, CommandId.ofUuid(text).map(CommandId::words), text);
            }
        }
    }
}
