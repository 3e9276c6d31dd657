package io.windlass.features.wallet.ids;

import io.windlass.base.wire.Hashes;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.BatchFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Binds the keys of batches. Their items are packed, and claim their ids as a {@link GuardedBatch}. */
public interface WalletBatches extends BatchFeature<Wallets> {
    /** Only items that were read while the node was starting are not packed. */
    @Override
    default Plan<Wallets> beforeBatch(
            Map<Integer, Verb.Intent<Wallets>> intents, int first, ObjIntConsumer<Answer> onRefused) {
        return partitions -> Plan.done(SharedTable.STALE);
    }

    /** A key is claimed like an id, in a scope that no account has: names have no control characters. */
    @Override
    default Optional<KeyBinding<Wallets>> keyBinding() {
        return Optional.of((tenant, key, items) -> {
            IdClaim claim = new IdClaim(Wallets.name(tenant, "\nbatches"), Hashes.ofTenantText(tenant, key), items, 0);
            return new Verb.Intent<>(Route.of(tenant, key), new ClaimIds(List.of(claim)));
        });
    }
}
