package io.windlass.server.simulation;

import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.DelegatingConsensus;
import io.windlass.kernel.ports.DelegatingListener;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.server.simulation.harness.Lending;
import java.util.function.UnaryOperator;

/** Planted bugs in the consensus layer. */
final class ConsensusMutants {
    private static final int RARELY = 20;

    private ConsensusMutants() {}

    /** The last frame of a recovery is delivered twice. */
    static Lending deliversTwice() {
        return listening(DeliversTwice::new);
    }

    /** The first frame of a recovery is left out. */
    static Lending skipsTheFirst() {
        return listening(SkipsTheFirst::new);
    }

    /** Now and then a proposal is refused and its commit announced all the same. */
    static Lending acknowledgesTheRefused() {
        return standing(consensus -> new Pretending(consensus) {
            private int proposals;

            @Override
            boolean pretends() {
                proposals++;
                return proposals % RARELY == 0;
            }
        });
    }

    /** The partition is not told that the disk is full. */
    static Lending hidesTheFullDisk() {
        return listening(listener -> new DelegatingListener(listener) {
            @Override
            public void room(boolean enough) {}
        });
    }

    /** While the disk is full, proposals are announced as committed and logged nowhere. */
    static Lending acceptsWithoutRoom() {
        return standing(consensus -> new Pretending(consensus) {
            private boolean full;

            @Override
            boolean pretends() {
                return full;
            }

            @Override
            void room(boolean enough) {
                full = !enough;
            }
        });
    }

    private static Lending standing(UnaryOperator<Consensus> between) {
        return new Lending() {
            @Override
            public Consensus consensus(Consensus consensus) {
                return between.apply(consensus);
            }
        };
    }

    private static Lending listening(UnaryOperator<Consensus.Listener> between) {
        return standing(consensus -> new DelegatingConsensus(consensus) {
            @Override
            public void start(StartPoint from, Listener listener) {
                super.start(from, between.apply(listener));
            }
        });
    }

    /** Announces commits of proposals that it never passes on. */
    private abstract static class Pretending extends DelegatingConsensus {
        private Listener listener;
        private FrameLocation place = new FrameLocation(1, 64);

        Pretending(Consensus consensus) {
            super(consensus);
        }

        /** Whether it withholds the next proposal. */
        abstract boolean pretends();

        void room(boolean enough) {
            listener.room(enough);
        }

        @Override
        public void start(StartPoint from, Listener partition) {
            listener = partition;
            super.start(from, new DelegatingListener(partition) {
                @Override
                public void committed(int term, Proposal events, FrameLocation where) {
                    place = where;
                    super.committed(term, events, where);
                }

                @Override
                public void room(boolean enough) {
                    Pretending.this.room(enough);
                }
            });
        }

        @Override
        public void propose(int term, Proposal events) {
            if (pretends()) {
                listener.committed(term, events, place);
            } else {
                super.propose(term, events);
            }
        }
    }

    private static final class DeliversTwice extends DelegatingListener {
        private Runnable last = () -> {};

        DeliversTwice(Consensus.Listener listener) {
            super(listener);
        }

        @Override
        public void committed(int term, Consensus.Proposal events, FrameLocation place) {
            super.committed(term, events, place);
            last = () -> super.committed(term, events, place);
        }

        @Override
        public void recovered() {
            last.run();
            super.recovered();
        }
    }

    private static final class SkipsTheFirst extends DelegatingListener {
        private boolean skipped;
        private boolean live;

        SkipsTheFirst(Consensus.Listener listener) {
            super(listener);
        }

        @Override
        public void committed(int term, Consensus.Proposal events, FrameLocation place) {
            if (!live && !skipped) {
                skipped = true;
            } else {
                super.committed(term, events, place);
            }
        }

        @Override
        public void recovered() {
            live = true;
            super.recovered();
        }
    }
}
