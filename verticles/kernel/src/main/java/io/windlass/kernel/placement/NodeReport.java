package io.windlass.kernel.placement;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of one node, as it tells the others. Later versions may append fields after the {@link NodeMemory}.
 *
 * @param settings its settings
 * @param format the event format that it writes
 * @param cluster the id of the cluster whose data it has; empty for none
 * @param placement the version of its placement
 * @param held the partitions of which it has files or runs a replica
 * @param filling those of them whose files outside the log it still copies
 * @param leads the partitions that it leads
 * @param sick the held partitions whose groups cannot count on its replica; 0.3.0 reports none
 * @param busy the partitions whose lead has filled their event loop; 0.4.0 reports none
 * @param isResting whether it has lately been asked to hand over its leads
 * @param led the partitions whose leader reports to it; 0.4.0 reports none
 */
public record NodeReport(
        PlacementSettings settings,
        int format,
        String cluster,
        long placement,
        SortedSet<Integer> held,
        SortedSet<Integer> filling,
        SortedMap<Integer, Lead> leads,
        SortedSet<Integer> sick,
        SortedSet<Integer> busy,
        boolean isResting,
        SortedSet<Integer> led) {
    /** Whether it has a partition other than the placement's own. */
    boolean hasData() {
        return !held.isEmpty() && held.last() != Placement.OWN_GROUP;
    }

    boolean isWhole(int partition) {
        return held.contains(partition) && !filling.contains(partition);
    }

    void write(Sink sink) {
        sink.text(settings.node())
                .text(settings.zone())
                .text(settings.address())
                .text(settings.version());
        write(sink, settings.nodes());
        sink.u8(settings.replicas())
                .u64(settings.bytesPerSecond())
                .u16(settings.switchedOff().size());
        settings.switchedOff().forEach(sink::u16);
        sink.u16(format).text(cluster).u64(placement).u16(held.size());
        held.forEach(sink::u16);
        sink.u16(filling.size());
        filling.forEach(sink::u16);
        sink.u16(leads.size());
        leads.forEach((partition, lead) -> {
            write(sink.u16(partition).u32(lead.term()), lead.voters());
            sink.u8(lead.learners().size());
            lead.learners().forEach((node, percent) -> sink.text(node).u8(percent));
        });
        sink.u16(sick.size());
        sick.forEach(sink::u16);
        sink.u16(busy.size());
        busy.forEach(sink::u16);
        sink.u8(isResting ? 1 : 0).u16(led.size());
        led.forEach(sink::u16);
        leads.values().forEach(lead -> write(sink, List.copyOf(lead.lagging())));
    }

    static NodeReport read(Source source) {
        PlacementSettings settings = new PlacementSettings(
                source.text(),
                source.text(),
                source.text(),
                source.text(),
                names(source),
                source.u8(),
                source.u64(),
                numbers(source));
        int format = source.u16();
        String cluster = source.text();
        long placement = source.u64();
        SortedSet<Integer> held = new TreeSet<>(numbers(source));
        SortedSet<Integer> filling = new TreeSet<>(numbers(source));

        SortedMap<Integer, Lead> leads = new TreeMap<>();
        for (int left = source.u16(); left > 0; left--) {
            int partition = source.u16();
            Lead lead = new Lead(source.u32(), names(source), new TreeMap<>(), new TreeSet<>());
            for (int learners = source.u8(); learners > 0; learners--) {
                lead.learners().put(source.text(), source.u8());
            }
            leads.put(partition, lead);
        }
        SortedSet<Integer> sick = new TreeSet<>(source.remaining() > 0 ? numbers(source) : List.of());
        SortedSet<Integer> busy = new TreeSet<>(source.remaining() > 0 ? numbers(source) : List.of());
        boolean isResting = source.remaining() > 0 && source.u8() == 1;
        SortedSet<Integer> led = new TreeSet<>();
        if (source.remaining() > 0) {
            led.addAll(numbers(source));
            leads.values().forEach(lead -> lead.lagging().addAll(names(source)));
        }
        return new NodeReport(settings, format, cluster, placement, held, filling, leads, sick, busy, isResting, led);
    }

    private static void write(Sink sink, List<String> names) {
        sink.u8(names.size());
        names.forEach(sink::text);
    }

    private static List<Integer> numbers(Source source) {
        List<Integer> numbers = new ArrayList<>();
        for (int left = source.u16(); left > 0; left--) {
            numbers.add(source.u16());
        }
        return List.copyOf(numbers);
    }

    private static List<String> names(Source source) {
        List<String> names = new ArrayList<>();
        for (int left = source.u8(); left > 0; left--) {
            names.add(source.text());
        }
        return List.copyOf(names);
    }
}
