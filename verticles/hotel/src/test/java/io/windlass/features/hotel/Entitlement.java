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
    final Map<String, Long> prices = new HashMap<>();
    Map<Integer, Integer> policy = Map.of();
    int today;

    /** The price of the stay, and the part of it that the hotel has. */
    long price;

    long received;

    private long given;
    private TreeMap<Integer, List<Room>> nights = new TreeMap<>();
    private final Set<Integer> freed = new HashSet<>();

    private record Room(String type, long price, int arrival, Map<Integer, Integer> policy) {}

    /** A stay that a guest wants. */
    record Wanted(String type, int from, int to, int rooms) {}

    /** The rise of the price by a change, which takes place if {@code isMade}. */
    long change(Wanted stay, boolean isWaived, boolean isMade) {
        TreeMap<Integer, List<Room>> after = new TreeMap<>(nights.headMap(today));
        long rise = 0;
        for (int night = today; night < StayRun.NIGHTS; night++) {
            List<Room> had = nights.getOrDefault(night, List.of());
            List<Room> has = new ArrayList<>();
            int wanted = night >= stay.from && night < stay.to ? stay.rooms : 0;
            for (int i = 0; i < Math.max(wanted, had.size()); i++) {
                Room old = i < had.size() ? had.get(i) : new Room("", 0, stay.from, policy);
                long cost = i >= wanted ? 0 : old.type.equals(stay.type) ? old.price : prices.get(stay.type);
                rise += cost >= old.price || isWaived ? cost - old.price : -back(old, old.price - cost);
                if (i < wanted) {
                    has.add(new Room(stay.type, cost, old.arrival, old.policy));
                }
            }
            after.put(night, has);
        }
        if (isMade) {
            nights = after;
            price += rise;
        }
        return rise;
    }

    void cancelByGuest() {
        nights.tailMap(today).values().forEach(rooms -> rooms.forEach(room -> price -= back(room, room.price)));
    }

    private long back(Room room, long cents) {
        Map.Entry<Integer, Integer> step = new TreeMap<>(room.policy).floorEntry(room.arrival - today);
        return step == null ? 0 : cents * step.getValue() / 100;
    }

    /** Takes or frees the rooms of the nights to come. */
    void occupy(boolean isTaken) {
        nights.tailMap(today).keySet().forEach(isTaken ? freed::remove : freed::add);
    }

    /** The hotel has refunded something of its own accord. */
    void give(long cents) {
        received -= cents;
        given += cents;
    }

    /** Money beyond the price is the guest's. */
    void settle() {
        received = Math.min(received, price);
        given = Math.min(given, price - received);
    }

    long debt() {
        return price - received - given;
    }

    List<Long> taken(String type) {
        return IntStream.range(0, StayRun.NIGHTS)
                .mapToObj(night -> nights.getOrDefault(night, List.of()).stream()
                        .filter(room -> room.type.equals(type) && !freed.contains(night))
                        .count())
                .toList();
    }
}
