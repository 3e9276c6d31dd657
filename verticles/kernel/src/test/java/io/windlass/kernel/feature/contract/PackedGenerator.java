package io.windlass.kernel.feature.contract;

import io.windlass.base.wire.LittleEndian;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.rule.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A feedback-guided fuzzer for packed commands: it mutates the commands that it has, and keeps each
 * one that gets a new kind of answer. It starts from zeros, small numbers, the names of a run and
 * the handles for those names.
 */
final class PackedGenerator<S> {
    private static final int KNOWN_MAX = 96;

    private final PackedKind<S> kind;
    private final LiveRun<S> live;
    private final Random random;
    private final List<Long> numbers = new ArrayList<>(List.of(0L, 1L, 2L, 3L, 1_000L, 1L << 60));
    private final Map<String, byte[]> found = new LinkedHashMap<>();
    private String newest = "";

    PackedGenerator(PackedKind<S> kind, LiveRun<S> live, Random random) {
        this.kind = kind;
        this.live = live;
        this.random = random;
        found.put("nothing", new byte[kind.commandBytes()]);
    }

    PackedKind<S> kind() {
        return kind;
    }

    /** Asks for the handle of a name. */
    void learn(int tenant, String name) {
        newest = name;
        Answer answer = live.ask(kind.resolver()
                .handleOf(new KnownTable(live.shared()), tenant, name)
                .question());
        if (answer instanceof Answer.Accepted accepted) {
            Map<String, Object> members = Members.of(accepted.document());
            know((Long) members.get("handle"));
            know((Long) members.get("detail"));
        }
    }

    private void know(long number) {
        if (!numbers.contains(number) && numbers.size() < KNOWN_MAX) {
            numbers.add(number);
        }
    }

    /** Generates {@code count} consecutive commands. */
    byte[] commands(Packed.Caller caller, int count) {
        byte[] commands = new byte[count * kind.commandBytes()];
        for (int i = 0; i < count; i++) {
            byte[] command = command(caller);
            System.arraycopy(command, 0, commands, i * command.length, command.length);
        }
        return commands;
    }

    private byte[] command(Packed.Caller caller) {
        List<byte[]> all = List.copyOf(found.values());
        // Prefer later finds, which usually pass more checks.
        int one = random.ints(3, 0, all.size()).max().orElseThrow();
        byte[] command = all.get(one).clone();
        int changes = random.nextInt(4);
        for (int i = 0; i < changes; i++) {
            change(command);
        }
        found.putIfAbsent(behaviour(caller, command), command);
        return command;
    }

    /** Writes a number of a plausible width, or a length-prefixed name, at a random offset. */
    private void change(byte[] command) {
        long number = numbers.get(random.nextInt(numbers.size()));
        switch (random.nextInt(4)) {
            case 0 -> LittleEndian.u64(command, place(command, Long.BYTES), number);
            case 1 -> LittleEndian.u16(command, place(command, Short.BYTES), (int) number);
            case 2 -> name(command, place(command, 1));
            default -> command[place(command, 1)] = (byte) number;
        }
    }

    private void name(byte[] command, int at) {
        byte[] name = newest.getBytes(StandardCharsets.UTF_8);
        if (at + 1 + name.length <= command.length) {
            command[at] = (byte) name.length;
            System.arraycopy(name, 0, command, at + 1, name.length);
        }
    }

    private int place(byte[] command, int width) {
        return random.nextInt(command.length / width) * width;
    }

    /** A signature of the command's behaviour; kept commands have distinct signatures. */
    private String behaviour(Packed.Caller caller, byte[] command) {
        Packed<S> packed = kind.opener().open(caller, command.clone()).orElseThrow();
        Read<Command<S>> read = packed.command(live.decided(), 0);
        if (read instanceof Read.Bad<Command<S>> bad) {
            return bad.why().code() + " " + bad.why().field();
        }
        Command<S> good = ((Read.Good<Command<S>>) read).value();
        return good.getClass().getName() + live.preview(good);
    }
}
