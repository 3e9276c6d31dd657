package io.windlass.features.wallet.money;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The currencies of one partition. */
public abstract class CurrencyTables {
    private final Rows<Currency> currencies;
    private final Rows<Registry> registries;
    private final ByteStore texts;

    protected CurrencyTables(TableSource source) {
        this.currencies = source.rows(Currency.ROWS);
        this.registries = source.rows(Registry.ROWS);
        this.texts = source.bytes();
    }

    public Registry registry() {
        return registries.find(Registry.KEY).orElse(Registry.EMPTY);
    }

    public int currencyCount() {
        return Math.toIntExact(currencies.count());
    }

    public boolean hasCurrency(int number) {
        return currencies.contains(Key.of(number));
    }

    /** The number of decimal places of a currency that exists. */
    public int scaleOf(int currency) {
        return Currency.scale(currencies.word(currency, Currency.SCALE));
    }

    public Optional<Currency> findCurrency(int number) {
        return currencies.find(Key.of(number));
    }

    public Currency currency(int number) {
        return findCurrency(number).orElseThrow(() -> new Invariant("an account has a currency that has no row"));
    }

    /** Returns all currencies by number. Reads the whole table, so avoid it on hot paths. */
    public List<Currency> allCurrencies() {
        Currency[] all = new Currency[currencyCount()];
        for (int number = 1; number <= all.length; number++) {
            all[number - 1] = currency(number);
        }
        return List.of(all);
    }

    public Optional<Currency> findCurrency(String code) {
        return allCurrencies().stream().filter(row -> row.code().equals(code)).findFirst();
    }

    public String nameOf(Currency currency) {
        return new String(texts.get(currency.nameReference()), StandardCharsets.UTF_8);
    }

    public void register(Currency currency) {
        currencies.put(currency);
    }

    public void advance(Registry registry) {
        registries.put(registry);
    }
}
