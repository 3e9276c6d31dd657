package io.windlass.server.simulation.wallet;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.RunFeature;
import io.windlass.kernel.channel.RunPeers;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.AppendBatch;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.OpenRows;
import io.windlass.kernel.table.RowBatch;
import io.windlass.kernel.table.RowChange;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.server.simulation.harness.Lending;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Wallets with a bug, made by changing the rows they put into their tables. */
public final class FeatureMutants {
    private static final int POSTED = 5;
    private static final int VERSION = 8;
    private static final int MUTANT_VERSION = 20;
    private static final int RARELY = 50;
    private static final int SHARED = 2;
    private static final int MUTANT_SHARED = 3;

    private FeatureMutants() {}

    /** A replay forgets the ids of transfers: a restarted node executes them again. */
    public static Lending forgetsIds() {
        return lending((type, isReplay, words, count) -> !isReplay || !isIds(type));
    }

    /** The twentieth event of an account leaves it one unit too much. */
    public static Lending losesABalance() {
        return lending((type, isReplay, words, count) -> {
            if (isAccounts(type) && words[VERSION] == MUTANT_VERSION) {
                words[POSTED]++;
            }
            return true;
        });
    }

    /** An account has no version 20. */
    public static Lending skipsAVersion() {
        return lending((type, isReplay, words, count) -> {
            if (isAccounts(type) && words[VERSION] == MUTANT_VERSION) {
                words[VERSION]++;
            }
            return true;
        });
    }

    /** A replay leaves out a change of an account. */
    public static Lending replaysOtherwise() {
        return lending((type, isReplay, words, count) -> !isReplay || !isAccounts(type) || count % RARELY != 0);
    }

    /** A partition skips the fourth change of the shared tables. */
    public static Lending skipsASharedNumber() {
        return lending((type, isReplay, words, count) -> {
            if (type.name().equals("currency-registry") && words[SHARED] == MUTANT_SHARED) {
                words[SHARED]++;
            }
            return true;
        });
    }

    /** A change of the shared tables stays in the lowest partition. */
    public static Lending keepsSharedChanges() {
        return new Lending() {
            @Override
            public List<Feature<?>> features() {
                return List.of(keeping(new WalletFeature()));
            }
        };
    }

    /** Changes a row before it is stored; false drops the row. */
    private interface Bug {
        boolean pass(RowType<?> type, boolean isReplay, long[] words, int count);
    }

    private static boolean isIds(RowType<?> type) {
        return type.name().equals("transaction-ids");
    }

    private static boolean isAccounts(RowType<?> type) {
        return type.name().equals("accounts");
    }

    private static Lending lending(Bug bug) {
        return new Lending() {
            @Override
            public List<Feature<?>> features() {
                return List.of(mutant(new WalletFeature(), bug));
            }
        };
    }

    /** Captures the wallet's state type, which is not public. */
    private static <S extends ChannelState> Feature<S> mutant(RunFeature<S> feature, Bug bug) {
        return new Mutant<>(feature, bug, true);
    }

    private static <S extends ChannelState> Feature<S> keeping(RunFeature<S> feature) {
        return new Mutant<>(feature, (type, isReplay, words, count) -> true, false);
    }

    private static final class Mutant<S extends ChannelState>
            implements RunFeature<S>, PackedFeature<S>, GenesisFeature<S>, SharingFeature<S> {
        private final RunFeature<S> feature;
        private final Bug bug;
        private final boolean shares;
        private boolean decidedIsMade;

        Mutant(RunFeature<S> feature, Bug bug, boolean shares) {
            this.feature = feature;
            this.bug = bug;
            this.shares = shares;
        }

        @Override
        public RunPeers runPeers(S state) {
            return feature.runPeers(state);
        }

        @Override
        public RunCommand<S> taking(Run run) {
            return feature.taking(run);
        }

        @Override
        public String name() {
            return feature.name();
        }

        @Override
        public String group() {
            return feature.group();
        }

        @Override
        public List<RowType<?>> tables() {
            return feature.tables();
        }

        /** Each partition makes the decided state first, then the committed one, which replays. */
        @Override
        public S state(TableSource source) {
            boolean isReplay = decidedIsMade;
            decidedIsMade = !isReplay;
            return feature.state(new MutantTables(source, bug, isReplay));
        }

        @Override
        public List<MessageType<Command<S>>> commands() {
            return feature.commands();
        }

        @Override
        public List<MessageType<Event<S>>> events() {
            return feature.events();
        }

        @Override
        public List<Endpoint<S>> endpoints() {
            return feature.endpoints();
        }

        @Override
        public List<PackedKind<S>> packed() {
            return PackedFeature.packedOf(feature);
        }

        @Override
        public List<Command<S>> genesis(S decided) {
            return GenesisFeature.genesisOf(feature, decided);
        }

        @Override
        public long sharedNumber(S committed) {
            return SharingFeature.sharedNumberOf(feature, committed);
        }

        @Override
        public SharedTable shared(S committed) {
            return SharingFeature.sharedOf(feature, committed);
        }

        @Override
        public List<Command<S>> sharedChanges(S committed, long after) {
            return shares ? OptionalParts.sharedChanges(feature, committed, after) : List.of();
        }
    }

    private record MutantTables(TableSource source, Bug bug, boolean isReplay) implements TableSource {
        @Override
        public <R> Rows<R> rows(RowType<R> type) {
            return new MutantRows<>(source.rows(type), type, bug, isReplay, new int[1]);
        }

        @Override
        public <R> Optional<Rows<R>> foreignRows(RowType<R> type) {
            return source.foreignRows(type);
        }

        @Override
        public ByteStore bytes() {
            return source.bytes();
        }
    }

    private record MutantRows<R>(Rows<R> rows, RowType<R> type, Bug bug, boolean isReplay, int[] puts)
            implements Rows<R> {
        @Override
        public Optional<R> find(Key key) {
            return rows.find(key);
        }

        @Override
        public void put(R row) {
            long[] words = new long[type.words()];
            type.write(row, words, 0);
            puts[0]++;
            if (bug.pass(type, isReplay, words, puts[0])) {
                rows.put(type.read(words, 0));
            }
        }

        @Override
        public Optional<R> lookUp(Key key) {
            return rows.lookUp(key);
        }

        /** The stages have their own planted bugs. */
        @Override
        public RowBatch batch(int capacity) {
            return rows.batch(capacity);
        }

        @Override
        public OpenRows openRows(int capacity) {
            return rows.openRows(capacity);
        }

        @Override
        public AppendBatch appendBatch(int capacity) {
            return rows.appendBatch(capacity);
        }

        @Override
        public long word(long key, int index) {
            return rows.word(key, index);
        }

        @Override
        public long word(Key key, int index, long otherwise) {
            return rows.word(key, index, otherwise);
        }

        @Override
        public boolean seek(long key, RowCursor cursor) {
            return rows.seek(key, cursor);
        }

        /** As a put, so that no change is missed. */
        @Override
        public void change(long key, RowChange change) {
            long[] words = new long[type.words()];
            type.write(rows.find(Key.of(key)).orElseThrow(), words, 0);
            change.apply(words, 0);
            put(type.read(words, 0));
        }

        @Override
        public long need(Key key) {
            return rows.need(key);
        }

        @Override
        public void remove(Key key) {
            rows.remove(key);
        }

        @Override
        public long nextNumber() {
            return rows.nextNumber();
        }

        @Override
        public long count() {
            return rows.count();
        }

        @Override
        public void forEach(Consumer<R> reader) {
            rows.forEach(reader);
        }
    }
}
