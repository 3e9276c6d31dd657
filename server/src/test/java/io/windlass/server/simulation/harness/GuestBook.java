package io.windlass.server.simulation.harness;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.NumberedRowType;
import io.windlass.kernel.table.RowFollower;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rows of {@link Guests}, and a view that follows them. Each text names its guest, so that a
 * prematurely reused place is detected.
 */
final class GuestBook implements RowFollower {
    private static final int NAMES = 40;
    private static final int CHANGES = 9;

    private final Rows<Guest> guests;
    private final Rows<Visit> visits;
    private final ByteStore texts;
    private final Map<Integer, Guest> told = new HashMap<>();
    private final Map<Integer, String> read = new HashMap<>();
    private final Set<Integer> unread = new TreeSet<>();

    GuestBook(TableSource source) {
        this.guests = source.rows(Guest.ROWS);
        this.visits = source.rows(Visit.ROWS);
        this.texts = source.bytes();
        guests.follow(this);
    }

    /** The number of rounds so far. Each round is a visit, and visit numbers are never reused. */
    long rounds() {
        return visits.nextNumber() - 1;
    }

    /** Changes the rows that the round's number selects. */
    void stir(long round) {
        for (int change = 0; change < CHANGES; change++) {
            long dice = Hashes.mix(round * CHANGES + change);
            Key name = Key.of(1 + Long.remainderUnsigned(dice, NAMES));
            long text = guests.word(name, Guest.TEXT, 0);
            if (text == 0) {
                guests.put(new Guest(name.first(), texts.add(text(name, dice)), round));
            } else if ((dice >>> 40 & 3) == 0) {
                guests.put(new Guest(name.first(), texts.replace(text, text(name, dice)), round));
            } else {
                texts.remove(text);
                guests.remove(name);
            }
        }
        visits.put(new Visit(round, Hashes.mix(round)));
        Key other = Key.of(1 + Long.remainderUnsigned(Hashes.mix(-round), round));
        if (visits.contains(other)) {
            visits.remove(other);
        }
    }

    /** Fails unless the committed rows can be found, have their texts, and match the view. */
    void check() {
        long[] count = new long[1];
        guests.forEach(guest -> {
            count[0]++;
            Key name = Key.of(guest.name);
            Violation.unless(
                    guest.equals(told.get(guests.numberOf(name))), () -> "guests: the view was not told of " + guest);
            String text = text(guest);
            Violation.unless(text.startsWith(guest.name + " "), () -> "guests: " + guest + " has " + text);
            Violation.unless(
                    text.equals(read.get(guests.numberOf(name))),
                    () -> "guests: the view has read another text than " + text);
        });
        Violation.unless(count[0] == guests.count(), "guests: not as many as are counted");
        Violation.unless(count[0] == told.size(), "guests: the view knows some that have gone");
    }

    private static byte[] text(Key name, long dice) {
        int length = (int) (dice >>> 50 & 63);
        return (name.first() + " " + "x".repeat(length)).getBytes(StandardCharsets.UTF_8);
    }

    private String text(Guest guest) {
        return new String(texts.get(guest.text), StandardCharsets.UTF_8);
    }

    @Override
    public void settled() {
        unread.forEach(row -> read.put(row, text(told.get(row))));
        unread.clear();
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        Violation.unless(
                Guest.ROWS.read(words, at).equals(told.remove(row)),
                "guests: one leaves that the view was not told of");
        unread.remove(row);
    }

    @Override
    public void enters(int row, long[] words, int at) {
        Violation.unless(
                told.put(row, Guest.ROWS.read(words, at)) == null, "guests: one enters where the view knows another");
        unread.add(row);
    }

    /** A guest who is present. */
    record Guest(long name, long text, long since) {
        static final int TEXT = 1;
        static final RowType<Guest> ROWS = new GuestRows();
    }

    /** A visit, which may be removed. */
    record Visit(long number, long value) {
        static final NumberedRowType<Visit> ROWS = new VisitRows();
    }

    private static final class GuestRows implements RowType<Guest> {
        @Override
        public String name() {
            return "guests";
        }

        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public int words() {
            return 3;
        }

        @Override
        public void write(Guest row, long[] words, int at) {
            words[at] = row.name;
            words[at + Guest.TEXT] = row.text;
            words[at + 2] = row.since;
        }

        @Override
        public Guest read(long[] words, int at) {
            return new Guest(words[at], words[at + Guest.TEXT], words[at + 2]);
        }
    }

    private static final class VisitRows implements NumberedRowType<Visit> {
        @Override
        public String name() {
            return "visits";
        }

        @Override
        public int words() {
            return 2;
        }

        @Override
        public void write(Visit row, long[] words, int at) {
            words[at] = row.number;
            words[at + 1] = row.value;
        }

        @Override
        public Visit read(long[] words, int at) {
            return new Visit(words[at], words[at + 1]);
        }
    }
}
