package io.windlass.kernel.feature.contract;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.BrokerFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import io.windlass.kernel.spi.queue.ReaderGroups.Joining;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberState;
import io.windlass.kernel.spi.queue.ReaderGroups.Protocol;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Sends Kafka protocol requests from group members that behave correctly only some of the time. */
final class BrokerContract {
    private static final int PATIENCE_MILLIS = 10_000;

    private BrokerContract() {}

    static <S> void step(Feature<S> feature, LiveRun<S> live, Random random) {
        if (feature instanceof BrokerFeature<S> own) {
            step(own.broker(new NoTables()), live, random);
        }
    }

    private static <S> void step(Broker<S> broker, LiveRun<S> live, Random random) {
        GroupId group = new GroupId(0, random.nextBoolean() ? "shipping" : "k" + random.nextInt(2));
        List<GroupState> found = new ArrayList<>();
        run(live, broker.groups(0, List.of(group.group()), found::addAll));
        int generation = found.isEmpty() ? 0 : found.get(0).generation();
        String leader = found.isEmpty() ? "" : found.get(0).leader();
        String id = random.nextInt(3) == 0 ? leader : "member" + random.nextInt(3);
        MemberId member = new MemberId(group, id, generation);
        ByteBuffer bytes = ByteBuffer.wrap(new byte[] {(byte) random.nextInt(3)});
        switch (random.nextInt(15)) {
            case 0, 1 -> submit(live, broker.join(joining(member, bytes, random)));
            case 2, 3 ->
                submit(
                        live,
                        broker.assign(
                                new MemberId(group, leader, generation),
                                List.of(new MemberState(id, "", bytes, bytes))));
            case 4 -> submit(live, broker.beat(member));
            case 5 -> submit(live, broker.leave(group, List.of(id, "stranger")));
            case 6 -> run(live, broker.commit(member, List.of(committed(random)), none -> {}));
            case 7 -> {
                submit(live, broker.numberProducer(0));
                submit(live, broker.reserve(joining(member, bytes, random)));
            }
            case 8 -> run(live, broker.removeGroup(group));
            case 9, 10 -> append(broker, live, random);
            case 11 -> run(live, broker.forget(group, List.of(committed(random).lane()), none -> {}));
            case 12 -> run(live, broker.deleteMessages(0, "orders", 0, random.nextInt(9) - 1));
            case 13 -> restart(broker, live, bytes, random);
            default -> run(live, broker.committed(group, List.of(), offsets -> {}));
        }
    }

    /** A static member, alone in its group, comes back as another process. */
    private static <S> void restart(Broker<S> broker, LiveRun<S> live, ByteBuffer bytes, Random random) {
        GroupId group = new GroupId(0, "static");
        String id = ReaderGroups.staticId("pod", new UUID(0, random.nextLong()).toString());
        submit(live, broker.join(joining(new MemberId(group, id, -1), bytes, random)));
        live.commitAll();
        List<GroupState> found = new ArrayList<>();
        run(live, broker.groups(0, List.of(group.group()), found::addAll));
        found.forEach(one -> submit(live, broker.assign(new MemberId(group, id, one.generation()), List.of())));
    }

    private static Joining joining(MemberId member, ByteBuffer bytes, Random random) {
        return new Joining(
                member,
                random.nextInt(4) > 0,
                "client",
                PATIENCE_MILLIS,
                PATIENCE_MILLIS,
                "consumer",
                List.of(new Protocol("range", bytes), new Protocol("sticky", bytes)));
    }

    private static Committed committed(Random random) {
        Broker.NamedPartition lane = new Broker.NamedPartition("orders", random.nextInt(2));
        return new Committed(lane, random.nextInt(7) - 2, "note");
    }

    private static <S> void submit(LiveRun<S> live, Verb.Intent<S> intent) {
        JsonText.of(live.submit(intent.command()));
    }

    private static <S> void append(Broker<S> broker, LiveRun<S> live, Random random) {
        byte[] batch = SampleBatch.of(random.nextInt(3), random.nextInt(3));
        Broker.NamedPartition lane = new Broker.NamedPartition("orders", 0);
        if (broker.append(0, lane, ByteBuffer.wrap(batch)) instanceof Read.Good<Verb.Intent<S>> good) {
            submit(live, good.value());
        } else {
            throw new AssertionError("a sound batch is refused");
        }
    }

    private static <S> void run(LiveRun<S> live, Plan<S> plan) {
        JsonText.of(Plans.run(plan, List.of(live)));
    }
}
