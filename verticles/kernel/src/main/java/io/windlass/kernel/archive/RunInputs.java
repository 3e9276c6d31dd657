package io.windlass.kernel.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Merges the hashes of several runs and sealed files into one ascending sequence, with a tree of losers. */
final class RunInputs {
    private final List<Input> inputs = new ArrayList<>();

    /** The next hash of each input, offset so that it compares as a signed number. */
    private long[] heads;

    /** The input that lost at each inner node; the winner is at 0. */
    private int[] tree;

    private long left;

    /** The hashes of the sealed file {@code file}, or the entries of a run that ends before that file. */
    private record Input(HashCursor cursor, int file, boolean isRun) {}

    void add(HashCursor cursor, int file, boolean isRun) {
        inputs.add(new Input(cursor, file, isRun));
        left += cursor.count();
    }

    /** The number of hashes that are not consumed yet. */
    long left() {
        return left;
    }

    /** Reads the first hash of each input that has one. */
    void start() throws IOException {
        inputs.removeIf(input -> input.cursor.isAtEnd());
        heads = new long[inputs.size()];
        tree = new int[inputs.size()];
        for (int i = 0; i < heads.length; i++) {
            heads[i] = inputs.get(i).cursor.peek() + Long.MIN_VALUE;
        }
        if (left > 0) {
            tree[0] = play(1);
        }
    }

    long hash() {
        return heads[tree[0]] - Long.MIN_VALUE;
    }

    /** Consumes {@link #hash}, and returns the number of its sealed file; -1 for a void entry. */
    int take() throws IOException {
        Input input = inputs.get(tree[0]);
        int file = input.isRun ? input.cursor.sealedFile() : input.file;
        input.cursor.skip();
        left--;
        if (input.cursor.isAtEnd()) {
            start();
        } else {
            replay(input.cursor.peek() + Long.MIN_VALUE);
        }
        return input.isRun && file >= input.file ? -1 : file;
    }

    private int play(int node) {
        if (node >= tree.length) {
            return node - tree.length;
        }
        int one = play(2 * node);
        int other = play(2 * node + 1);
        boolean wins = heads[one] < heads[other];
        tree[node] = wins ? other : one;
        return wins ? one : other;
    }

    private void replay(long head) {
        int winner = tree[0];
        heads[winner] = head;
        for (int node = (winner + tree.length) >> 1; node > 0; node >>= 1) {
            // Swaps without a branch, which would be mispredicted half of the time.
            int swap = (winner ^ tree[node]) & (heads[tree[node]] < heads[winner] ? -1 : 0);
            tree[node] ^= swap;
            winner ^= swap;
        }
        tree[0] = winner;
    }
}
