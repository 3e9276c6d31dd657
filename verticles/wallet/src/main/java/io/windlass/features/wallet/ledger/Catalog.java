package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Since;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The currencies, the striped accounts and the spread prefixes as edges see them; immutable.
 *
 * @param number see {@link #number(long, long)}
 * @param byCode every currency by its code
 * @param striped the names of the striped accounts
 * @param homeHandles their handles without {@link Stripes#HANDLE_BIT}, ascending
 * @param prefixes the name of each {@link SpreadPrefix}
 */
public record Catalog(
        long number,
        Map<String, Currency> byCode,
        Set<Id128> striped,
        @Since(5) List<Long> homeHandles,
        @Since(5) Set<Id128> prefixes)
        implements SharedTable {
    public Catalog {
        byCode = Map.copyOf(byCode);
        striped = Set.copyOf(striped);
        homeHandles = List.copyOf(homeHandles);
        prefixes = Set.copyOf(prefixes);
    }

    /**
     * The version of a catalog. Currencies count first: edges read the lowest version of all
     * partitions and must not know a currency that one of them lacks.
     */
    public static long number(long currencyChanges, long stripes) {
        return currencyChanges << Integer.SIZE | stripes;
    }

    /** The number of changes of currencies and prefixes in a version. */
    public static long currencyChanges(long number) {
        return number >>> Integer.SIZE;
    }

    /** The catalog of a partition's rows. */
    public static Catalog of(Wallets state) {
        Map<String, Currency> byCode = new HashMap<>();
        state.allCurrencies().forEach(row -> byCode.put(row.code(), row));
        return new Catalog(
                state.catalogNumber(),
                byCode,
                state.stripes().names(),
                state.stripes().homeHandles(),
                state.prefixes.all().map(SpreadPrefix::name).collect(Collectors.toSet()));
    }

    public static Catalog of(Request request) {
        return request.shared(Catalog.class);
    }

    public Optional<Currency> find(String code) {
        return Optional.ofNullable(byCode.get(code));
    }

    public boolean isStriped(Id128 name) {
        return striped.contains(name);
    }

    /** Whether an account of the request's tenant is striped. */
    public static boolean isStriped(Request request, String accountId) {
        Catalog catalog = of(request);
        return !catalog.striped.isEmpty() && catalog.isStriped(Wallets.name(request.tenant(), accountId));
    }

    public boolean spreads(int tenant, String accountId) {
        return !prefixes.isEmpty()
                && SpreadPrefix.nameOf(tenant, accountId)
                        .filter(prefixes::contains)
                        .isPresent();
    }

    /** The prefix by which this catalog routes an account. A partition that spreads it knows a newer catalog. */
    public Optional<Id128> affinity(int tenant, String accountId) {
        return SpreadPrefix.nameOf(tenant, accountId).filter(name -> !prefixes.contains(name));
    }

    /** The text whose slot is that of an account. */
    public String routed(int tenant, String accountId) {
        return spreads(tenant, accountId) ? SpreadPrefix.routed(accountId) : accountId;
    }

    public Route route(int tenant, String accountId) {
        return Route.of(tenant, routed(tenant, accountId));
    }

    public Route route(int tenant, String from, String to) {
        return Route.of(tenant, routed(tenant, from), routed(tenant, to));
    }

    /** The route of a transfer: one with a striped side stays in one partition. */
    public Route route(Transfer transfer) {
        boolean isToStripe = isStriped(transfer.to().name());
        if (isStriped(transfer.from().name())) {
            return Route.of(transfer.tenant(), Stripes.anchor(transfer, isToStripe, this::routed));
        }
        return isToStripe
                ? route(transfer.tenant(), transfer.from().text())
                : route(transfer.tenant(), transfer.from().text(), transfer.to().text());
    }

    /** The currency that a request names. */
    public static Optional<Currency> currency(Request request) {
        return of(request).find(request.get(WalletFields.CURRENCY));
    }

    /** The answer to a request whose currency is unknown. */
    public static <T> Read<T> unknownCurrency(Request request) {
        return Read.bad(
                Amounts.UNKNOWN_CURRENCY,
                WalletFields.CURRENCY.name(),
                request.get(WalletFields.CURRENCY) + " is not a known currency");
    }
}
