package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.NotifiedGroup.Receipt;
import io.windlass.metrics.alerting.NotifiedGroup.Timer;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A {@link NotifiedGroup} on the log. A leader of 0.3.0 reads and writes the members up to {@code pages}. A text that
 * is too long goes on in the entries {@code KEY/-1}, {@code KEY/-2} and so on.
 *
 * @param firing the keys of all receipts; many are in the entries {@code KEY/0}, {@code KEY/1} and so on
 * @param timer null in format 2
 * @param hash of the keys, since a crash may leave an entry with the pages of a later one
 */
record GroupEntry(
        String route,
        Map<String, String> labels,
        List<String> firing,
        long lastAt,
        Timer timer,
        int pages,
        int hash,
        Map<String, Packed> receipts) {

    private static final int PAGE_KEYS = 900;

    /** A receipt without its keys, and in base64 a bit for each key of the entry that it lacks. */
    record Packed(Receipt receipt, String lacks) {}

    /** The texts of a group's entries by name. */
    static Map<String, String> texts(String key, NotifiedGroup group) {
        List<String> keys = group.firing().distinct().sorted().toList();
        Map<String, String> texts = new LinkedHashMap<>();
        for (int from = 0; keys.size() > PAGE_KEYS && from < keys.size(); from += PAGE_KEYS) {
            texts.put(
                    key + "/" + texts.size(), Json.write(keys.subList(from, Math.min(keys.size(), from + PAGE_KEYS))));
        }
        Map<String, Packed> receipts = new TreeMap<>();
        group.receipts().forEach((destination, receipt) -> {
            BitSet lacks = new BitSet();
            for (int i = 0; i < keys.size(); i++) {
                lacks.set(i, !receipt.firing().contains(keys.get(i)));
            }
            receipts.put(
                    destination,
                    new Packed(
                            receipt.with(null, receipt.isUnsure()),
                            Base64.getEncoder().encodeToString(lacks.toByteArray())));
        });
        long lastAt = group.receipts().values().stream()
                .mapToLong(one -> one.isOwed() ? 0 : one.at())
                .min()
                .orElse(0);
        List<String> inline = texts.isEmpty() ? keys : List.of();
        String text = Json.write(new GroupEntry(
                group.route(), group.labels(), inline, lastAt, group.timer(), texts.size(), keys.hashCode(), receipts));
        for (int piece = 0, from = 0; from < text.length(); piece++, from += Entry.TEXT_CHARS_MAX) {
            texts.put(
                    piece == 0 ? key : key + "/-" + piece,
                    text.substring(from, Math.min(text.length(), from + Entry.TEXT_CHARS_MAX)));
        }
        return texts;
    }

    /** The group that has these entries. */
    static NotifiedGroup read(String key, Map<String, String> texts) {
        StringBuilder text = new StringBuilder(texts.get(key));
        for (int piece = 1; texts.containsKey(key + "/-" + piece); piece++) {
            text.append(texts.get(key + "/-" + piece));
        }
        return Json.read(text.toString(), GroupEntry.class).group(key, texts);
    }

    private NotifiedGroup group(String key, Map<String, String> texts) {
        List<String> keys = new ArrayList<>(firing);
        for (int page = 0; page < pages; page++) {
            keys.addAll(List.of(Json.read(texts.get(key + "/" + page), String[].class)));
        }
        Timer known = timer == null ? new Timer(lastAt, 0, false, false) : timer;
        Map<String, Receipt> all = new HashMap<>();
        if (receipts == null || hash != keys.hashCode()) {
            all.put(
                    NotifiedGroup.SHARED,
                    new Receipt(Set.copyOf(keys), lastAt, known.flushedAt(), receipts != null, 0, 0));
        } else {
            receipts.forEach((destination, packed) -> {
                Set<String> own = new HashSet<>(keys);
                BitSet.valueOf(Base64.getDecoder().decode(packed.lacks())).stream()
                        .forEach(i -> own.remove(keys.get(i)));
                all.put(destination, packed.receipt().with(own, packed.receipt().isUnsure()));
            });
        }
        return new NotifiedGroup(route, Map.copyOf(labels), known, all);
    }
}
