package io.windlass.edge.http;

import io.windlass.edge.access.Caller;
import io.windlass.edge.http.batch.BatchLimits;
import io.windlass.edge.http.batch.BatchReader;
import io.windlass.edge.http.batch.BatchResults;
import io.windlass.edge.http.batch.HighestPositions;
import io.windlass.edge.json.JsonScanner;
import io.windlass.edge.json.JsonValues;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.BatchItem;
import io.windlass.edge.request.ItemPacker;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.restart.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A partition with a few accounts, and both ways of a batch to it. */
final class BatchPath<S> {
    private final Machine machine;
    private final MachineTables tables;
    private final Feature<S> feature;
    private final Verb.Batch<S> verb;
    private final RequestReader item;
    private final BatchReader reader;
    private final BatchResults results;
    private final BatchContext around = new BatchContext(Caller.node(0), List.of(), Optional.empty(), Optional.empty());
    private final List<Command<S>> submitted = new ArrayList<>();
    private int unusualCount;
    private int packedCount;

    private BatchPath(Machine machine, Feature<S> feature) {
        this.machine = machine;
        this.tables = new MachineTables(machine);
        this.feature = feature;
        Endpoint<S> endpoint = feature.endpoints().stream()
                .filter(one -> one.verb() instanceof Verb.Batch<S>)
                .findFirst()
                .orElseThrow();
        this.verb = (Verb.Batch<S>) endpoint.verb();
        this.item = new RequestReader(verb.item(), endpoint.path(), tables);
        this.reader = new BatchReader(verb.member(), item, BatchLimits.DEFAULT);
        this.results = new BatchResults(verb.item());
        machine.open("bank", "external", "USD");
        machine.open("alice", "customer", "USD");
        machine.open("bob", "customer", "USD");
        machine.open("eva", "customer", "EUR");
    }

    static BatchPath<?> fresh() {
        Machine machine = new Machine(new SimulatedDisk(() -> 0), Limits.State.DEFAULT).boot();
        return new BatchPath<>(machine, machine.features().get(0));
    }

    long committed() {
        return machine.partition().committed().sequence();
    }

    long digest() {
        return machine.partition().digest();
    }

    /** The number of unusual items in the batch that was packed last. */
    int unusualCount() {
        return unusualCount;
    }

    /** The answer of the edge when every item is a record. */
    String byRecords(byte[] body) {
        Records items = new Records();
        submitted.clear();
        Optional<Malformed> why = reader.read(body, items);
        if (why.isPresent()) {
            return why.toString();
        }
        List<Optional<Reply>> replies = new ArrayList<>();
        for (BatchItem one : items.list) {
            replies.add(Optional.empty());
            submit(one.read(), replies);
        }
        machine.runUntil(() -> replies.stream().allMatch(Optional::isPresent));
        List<Reply> all = replies.stream().map(Optional::orElseThrow).toList();
        return HighestPositions.of(all) + " " + results.json(items.list, all) + submitted;
    }

    /** Submits a parsed request to the partition, and appends its reply. */
    private void submit(Read<Request> read, List<Optional<Reply>> replies) {
        int place = replies.size() - 1;
        if (read instanceof Read.Bad<Request> bad) {
            replies.set(place, Optional.of(Reply.of(bad.why())));
            return;
        }
        Request request = ((Read.Good<Request>) read).value();
        Read<Verb.Intent<S>> intent = verb.submit().reader().read(request);
        if (intent instanceof Read.Bad<Verb.Intent<S>> bad) {
            replies.set(place, Optional.of(Reply.of(bad.why())));
            return;
        }
        submitted.add(((Read.Good<Verb.Intent<S>>) intent).value().command());
        machine.partition()
                .submit(
                        feature,
                        ((Read.Good<Verb.Intent<S>>) intent).value().command(),
                        reply -> replies.set(place, Optional.of(reply)));
    }

    /** The answer of the edge when the items are packed. */
    String packed(byte[] body) {
        ItemPacker<S> packer = ItemPacker.of(tables, verb, item, around, 1).orElseThrow();
        Optional<Malformed> why = reader.read(body, new Packed(packer));
        if (why.isPresent()) {
            // As the endpoint does, for the line and column of the error.
            return reader.read(body, new Records()).toString();
        }
        unusualCount = (int) IntStream.range(0, packer.count())
                .filter(i -> packer.unusual(i).isPresent())
                .count();
        PackedCommands<S> commands = packer.packed();
        int[] places = IntStream.range(0, commands.count())
                .filter(i -> commands.partition(i, 1) == 0)
                .toArray();
        boolean[] done = {places.length == 0};
        if (!done[0]) {
            machine.partition().submit(feature, commands, places, () -> done[0] = true);
        }
        machine.runUntil(() -> done[0]);
        submitted.clear();
        for (int place : places) {
            submitted.add(((PackedItems<S>) commands).command(place));
            packedCount += packer.outcomes().answer(place).isEmpty() ? 1 : 0;
        }
        return HighestPositions.of(packer.outcomes()) + " " + results.json(packer) + submitted;
    }

    /** The number of items so far that needed no record to be decided. */
    int packedCount() {
        return packedCount;
    }

    private final class Records implements BatchReader.Items {
        private final List<BatchItem> list = new ArrayList<>();

        @Override
        public void add(JsonValues in) throws IOException {
            list.add(item.item(around, in));
        }

        @Override
        public void add(BatchItem one) {
            list.add(one);
        }

        @Override
        public int count() {
            return list.size();
        }
    }

    private record Packed(ItemPacker<?> packer) implements BatchReader.Items {
        @Override
        public void add(JsonValues in) throws IOException {
            packer.add(in);
        }

        @Override
        public void add(BatchItem one) {
            packer.add(one);
        }

        @Override
        public boolean scan(JsonScanner in) {
            return packer.scan(in);
        }

        @Override
        public int count() {
            return packer.count();
        }
    }
}
