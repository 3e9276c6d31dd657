package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.OpenFrame;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides a group of packed commands as the kernel does, and checks each event against that of the command object. */
final class CheckedFrame<S> implements OpenFrame<S> {
    private final LiveRun<S> live;
    private final PackedCommands<S> packed;
    private final int[] group;
    private final Sink body = new Sink(0);
    private int place;
    private int bytesMax;
    private Outcome<S> expected;

    CheckedFrame(LiveRun<S> live, PackedCommands<S> packed, int[] group) {
        this.live = live;
        this.packed = packed;
        this.group = group;
    }

    /** Returns the number of commands that were decided together. */
    int decideAll() {
        int together = 0;
        for (; place < group.length; place++) {
            // A command object forgets the keys that the group has declared.
            if (place == 0 || live.aged.files() > 0) {
                live.aged.fetch(live.tables().ageing().decided(), () -> packed.prefetch(live.decided, group));
            }
            int from = place;
            int to = packed.decide(live.decided, group, from, this);
            assertEquals(place, to, "not one event for each command");
            together += to - from;
            if (place < group.length) {
                decideAlone(group[place]);
            }
        }
        return together;
    }

    private void decideAlone(int index) {
        Moment moment = next();
        Optional<Event<S>> usual = packed.usual(live.decided(), index, moment);
        Read<Command<S>> read = packed.command(live.decided(), index);
        if (usual.isPresent()) {
            expected = ofObject(live.decided());
            assertArrayEquals(bytes(expectedEvent(usual.get().type())), bytes(usual.get()), "not the usual bytes");
            packed.logged(index, usual.get(), moment);
            live.submit(((Read.Good<Command<S>>) read).value());
        } else if (read instanceof Read.Good<Command<S>> good) {
            Answer answer = live.submit(good.value());
            packed.answered(index, answer, live.isReplayed());
        } else {
            packed.answered(index, ((Read.Bad<Command<S>>) read).why(), false);
        }
    }

    @Override
    public Moment next() {
        return live.next();
    }

    /** Little room, so that groups are also decided in stretches. */
    @Override
    public int room(int type, int bytes) {
        bytesMax = bytes;
        return 1 + live.log().size() % 100;
    }

    @Override
    public Sink beginEvent(int type) {
        expected = ofObject(live.plain());
        expectedEvent(type);
        body.clear();
        return body;
    }

    @Override
    public void endEvent(String businessEvent) {
        Event<S> event = ((Outcome.Logged<S>) expected).events().get(0);
        assertArrayEquals(bytes(event), body.toBytes(), event::toString);
        assertTrue(body.length() <= bytesMax, "larger than announced");
        List<String> names = new ArrayList<>();
        event.countBusinessEvents(live.decided(), next(), names::add);
        assertEquals(names, List.of(businessEvent));
        String answer = JsonText.of(event.answer(live.decided(), next()));
        live.log().add(new LiveRun.Entry(event.type(), body.toBytes(), next(), answer));
        place++;
    }

    /** Sometimes the frame is full, so that the command is decided alone. */
    @Override
    public boolean add(Event<S> event, Moment moment) {
        assertEquals(next(), moment);
        if (live.log().size() % 50 == 49) {
            return false;
        }
        expected = ofObject(live.plain());
        Event<S> ofObject = expectedEvent(event.expanded(live.plain()).type());
        assertArrayEquals(bytes(ofObject), bytes(event), ofObject::toString);
        assertEquals(ofObject, event.expanded(live.plain()));
        String answer = JsonText.of(event.answer(live.plain(), next()));
        live.log().add(new LiveRun.Entry(event.compact().type(), bytes(event), next(), answer));
        place++;
        return true;
    }

    @Override
    public boolean addStep(RunEvent<S> step, Moment moment) {
        return add(step, moment);
    }

    private Outcome<S> ofObject(S state) {
        Command<S> command = ((Read.Good<Command<S>>) packed.command(state, group[place])).value();
        return live.feature().decide(command, state, next());
    }

    private Event<S> expectedEvent(int type) {
        List<Event<S>> events = ((Outcome.Logged<S>) expected).events();
        assertEquals(events.stream().map(Event::type).toList(), List.of(type));
        Coverage.SUITE.add(PackedContract.fastPath(packed));
        return events.get(0);
    }

    private static byte[] bytes(Event<?> event) {
        Sink sink = new Sink(0);
        event.compact().write(sink);
        return sink.toBytes();
    }
}
