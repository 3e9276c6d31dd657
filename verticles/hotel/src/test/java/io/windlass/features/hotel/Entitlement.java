package io.windlass.features.hotel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The cents that a hotel may keep of one stay, by the terms that a guest reads. It counts single rooms, and names no
 * type of the product. Days are numbers, and prices include taxes.
 */
final class Entitlement {
    static final long OWN_RATE = 7_000;

    private static final long CITY_TAX = 200;

    final Map<String, Long> prices = new HashMap<>();
    Map<Integer, Integer> policy = Map.of();
    int today;

    /** Whether the terms of format 5 apply. */
    boolean isUpgraded;

    /** The price of the stay, and the part of it that the hotel has. */
    long price;

    long received;

    /** The refunds that wait. */
    long owed;

    /** Whether refunds made elsewhere are credits, as they are from format 6 on. */
    boolean keepsCredits;

    /** The credits by their ids; a late one came after the cancellation. */
    final Map<String, Gift> credits = new TreeMap<>();

    /** The waived debt; up to format 5 with the refunds made elsewhere. */
    private long given;

    private long forgiven;
    private boolean isCancelled;
    private int arrival;
    private int departure;
    private boolean isGone;
    private TreeMap<Integer, List<Room>> nights = new TreeMap<>();
    private final Set<Integer> freed = new HashSet<>();

    record Gift(long cents, boolean isLate) {}

    private record Room(String type, long price, int arrival, Map<Integer, Integer> policy) {}

    /** The terms of a change; all but the first are the hotel's. */
    enum Terms {
        OF_GUEST,
        WAIVED,
        FREE_UPGRADE,
        OWN_RATE
    }

    /** A stay that a guest wants. */
    record Wanted(String type, int from, int to, int rooms) {}

    /** The rise of the price by a change, which takes place if {@code isMade}. */
    long change(Wanted stay, Terms terms, boolean isMade) {
        int first = firstOpen();
        TreeMap<Integer, List<Room>> after = new TreeMap<>(nights.headMap(first));
        long rise = 0;
        for (int night = first; night < StayRun.NIGHTS; night++) {
            List<Room> had = nights.getOrDefault(night, List.of());
            List<Room> has = new ArrayList<>();
            int wanted = night >= stay.from && night < stay.to ? stay.rooms : 0;
            for (int i = 0; i < Math.max(wanted, had.size()); i++) {
                Room old = i < had.size() ? had.get(i) : new Room("", 0, stay.from, policy);
                if (i >= wanted) {
                    rise -= terms == Terms.OF_GUEST ? back(old) : old.price;
                    continue;
                }
                boolean isBookedAnew = isUpgraded && (stay.from != arrival || stay.to != departure) && isFree(old);
                long cost = cost(old, stay.type, terms);
                rise += cost >= old.price || terms != Terms.OF_GUEST ? cost - old.price : -back(old, old.price - cost);
                has.add(
                        isBookedAnew
                                ? new Room(stay.type, cost, stay.from, atLeastOfToday(old.policy))
                                : new Room(stay.type, cost, old.arrival, old.policy));
            }
            after.put(night, has);
        }
        if (isMade) {
            nights = after;
            price += rise;
            arrival = stay.from;
            departure = stay.to;
        }
        return rise;
    }

    private Map<Integer, Integer> atLeastOfToday(Map<Integer, Integer> own) {
        return IntStream.range(0, StayRun.NIGHTS).anyMatch(days -> percent(own, days) < percent(policy, days))
                ? policy
                : own;
    }

    private static int percent(Map<Integer, Integer> steps, int daysBefore) {
        Map.Entry<Integer, Integer> step = new TreeMap<>(steps).floorEntry(daysBefore);
        return step == null ? 0 : step.getValue();
    }

    /** The first night that has not passed, or that a guest who has gone has not used. */
    int firstOpen() {
        int first = today;
        for (int night = today - 1; isGone && freed.contains(night); night--) {
            first = nights.get(night).isEmpty() ? first : night;
        }
        return first;
    }

    private long cost(Room old, String type, Terms terms) {
        if (terms == Terms.OWN_RATE) {
            return withTaxes(OWN_RATE);
        }
        return old.type.equals(type) || (terms == Terms.FREE_UPGRADE && !old.type.isEmpty())
                ? old.price
                : prices.get(type);
    }

    private boolean isFree(Room room) {
        return back(room, room.price) == room.price;
    }

    /** The rooms of a postponed stay that are still free get its deadlines. */
    void upgrade() {
        isUpgraded = true;
        nights.values()
                .forEach(rooms -> rooms.replaceAll(room -> isFree(room) && !isGone
                        ? new Room(room.type, room.price, Math.max(arrival, room.arrival), room.policy)
                        : room));
    }

    static long withTaxes(long rate) {
        return rate + rate / 10 + CITY_TAX;
    }

    void cancel(boolean isByHotel) {
        long back = isByHotel
                ? price
                : nights.tailMap(today).values().stream()
                        .flatMap(List::stream)
                        .mapToLong(this::back)
                        .sum();
        price -= back;
        forgiven += back;
        isCancelled = true;
    }

    private long back(Room room) {
        return isUpgraded ? CITY_TAX + back(room, room.price - CITY_TAX) : back(room, room.price);
    }

    private long back(Room room, long cents) {
        return cents * percent(room.policy, room.arrival - today) / 100;
    }

    /** Takes or frees the rooms of the nights to come. */
    void occupy(boolean isTaken) {
        isGone = !isTaken;
        nights.tailMap(today).keySet().forEach(isTaken ? freed::remove : freed::add);
    }

    /** The guest has never left. */
    void undoCheckOut() {
        freed.removeAll(nights.tailMap(firstOpen()).keySet());
    }

    /** The hotel has refunded something of its own accord. */
    void give(long cents) {
        received -= cents;
        if (keepsCredits) {
            credit("elsewhere-" + credits.size() + "-" + received, cents);
        } else {
            given += cents;
        }
    }

    void credit(String id, long cents) {
        credits.merge(id, new Gift(cents, isCancelled), (one, more) -> new Gift(one.cents + more.cents, one.isLate));
    }

    void writeOff() {
        given += debt();
    }

    /** Format 5 did not tell a refund from a write-off, so the stay may count its sum as either. */
    void keepCredits(boolean isCredit) {
        keepsCredits = true;
        if (isCredit) {
            credit("older", given);
            given = 0;
        }
    }

    /** The price after a rise and after the credits. Those before a cancellation count towards its refund. */
    long net(long rise) {
        long early = credits.values().stream()
                .filter(one -> !one.isLate)
                .mapToLong(Gift::cents)
                .sum();
        long late = credits.values().stream()
                .filter(Gift::isLate)
                .mapToLong(Gift::cents)
                .sum();
        return Math.max(0, price + rise - Math.max(0, early - forgiven) - late);
    }

    /** Money beyond the price is the guest's. */
    void settle() {
        received = Math.min(received, net(0));
        given = Math.min(given, net(0) - received);
    }

    void setAside() {
        owed += Math.max(0, received - net(0));
        settle();
    }

    long debt() {
        long unpaid = net(0) - received;
        return unpaid - Math.min(given, Math.max(0, unpaid));
    }

    List<Long> taken(String type) {
        return IntStream.range(0, StayRun.NIGHTS)
                .mapToObj(night -> nights.getOrDefault(night, List.of()).stream()
                        .filter(room -> room.type.equals(type) && !freed.contains(night))
                        .count())
                .toList();
    }
}
