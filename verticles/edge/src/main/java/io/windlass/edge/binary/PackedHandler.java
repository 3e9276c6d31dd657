package io.windlass.edge.binary;

import io.windlass.base.check.Invariant;
import io.windlass.base.layout.ResultLayout;
import io.windlass.base.wire.LittleEndian;
import io.windlass.edge.access.Caller;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.PlannedCommands;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.protocol.PackedKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Serves packed commands of one kind. Any thread.
 *
 * @param feature the feature that owns the commands
 * @param system its name in grants
 * @param kind their layout
 * @param service executes them
 */
record PackedHandler<S>(Feature<S> feature, String system, PackedKind<S> kind, Service service) {

    /** Receives the results of a frame. */
    @FunctionalInterface
    interface Receiver {
        /** Called on the loop that made the call. */
        void results(byte[] results);
    }

    /** Returns the handlers of all features, by frame type number. */
    static Map<Integer, PackedHandler<?>> of(List<Feature<?>> features, Service service) {
        Map<Integer, PackedHandler<?>> handlers = new HashMap<>();
        features.forEach(feature -> add(feature, service, handlers));
        return Map.copyOf(handlers);
    }

    private static <S> void add(Feature<S> feature, Service service, Map<Integer, PackedHandler<?>> handlers) {
        for (PackedKind<S> kind : PackedFeature.packedOf(feature)) {
            Optional<FrameType> type = FrameType.of(kind.number());
            Invariant.hold(
                    type.isPresent()
                            && type.get().itemBytes() == kind.commandBytes()
                            && reply(type.get()).itemBytes() == kind.resultBytes(),
                    "no frames are laid out for the packed kind " + kind.number());
            PackedHandler<?> other = handlers.put(
                    kind.number(), new PackedHandler<>(feature, feature.access().system(), kind, service));
            Invariant.hold(other == null, "two packed kinds have the number " + kind.number());
        }
    }

    /** Returns the reply frame type for a request {@code type}. */
    static FrameType reply(FrameType type) {
        return FrameType.of(type.number() + 1).orElseThrow();
    }

    /** Packed commands have handles in place of names, so a grant with a prefix does not do. */
    boolean admits(Caller caller) {
        return may(caller, kind.access());
    }

    /** Explains why {@link #admits} refuses {@code caller}. */
    String refusal(Caller caller) {
        return Permission.lacks(caller.principal(), system, kind.access(), List.of());
    }

    private boolean may(Caller caller, Endpoint.Scope scope) {
        return caller.principal().may(system, scope, "");
    }

    /**
     * Executes {@code commands}. Returns false, without calling {@code receiver}, if they are
     * malformed.
     *
     * @param commands a whole number of packed commands; this method takes ownership
     */
    boolean serve(Caller caller, byte[] commands, BooleanSupplier hasLeft, Receiver receiver) {
        int count = commands.length / kind.commandBytes();
        OneAnswer<byte[]> answer = new OneAnswer<>(InternalErrors.BINARY, () -> failed(count), receiver::results);
        boolean[] isWellFormed = {true};
        answer.attempt(() -> isWellFormed[0] = serve(caller, commands, hasLeft, answer));
        return isWellFormed[0];
    }

    /** Returns {@code count} results that report an internal error. */
    private byte[] failed(int count) {
        byte[] results = new byte[count * kind.resultBytes()];
        for (int i = 0; i < count; i++) {
            LittleEndian.u32(results, i * kind.resultBytes(), i);
            LittleEndian.u16(
                    results,
                    i * kind.resultBytes() + ResultLayout.CODE_AT,
                    Unavailable.FAILED.reason().number());
        }
        return results;
    }

    private boolean serve(Caller caller, byte[] commands, BooleanSupplier hasLeft, OneAnswer<byte[]> answer) {
        boolean reads = may(caller, Endpoint.Scope.READ);
        Optional<Packed<S>> opened = kind.opener().open(new Packed.Caller(caller.tenant(), reads), commands);
        if (opened.isPresent() && opened.get() instanceof PlannedCommands<?> planned) {
            planned.sentBy(caller.principal());
        }
        if (opened.isEmpty()) {
            return false;
        }
        Packed<S> packed = opened.get();
        if (caller.quota().take() > 0) {
            Answer rateLimited = Answer.rejected(EdgeRejection.RATE_LIMITED);
            for (int i = 0; i < packed.count(); i++) {
                packed.answered(i, rateLimited, false);
            }
            answer.accept(packed.results());
        } else {
            // take() has charged for the first command.
            caller.quota().owe(Math.max(0, packed.count() - 1));
            service.callPacked(feature, packed, hasLeft, () -> answer.attempt(() -> answer.accept(packed.results())));
        }
        return true;
    }

    /** Resolves names to handles. */
    void resolve(Caller caller, List<String> names, HandleLookup.Receiver receiver) {
        HandleLookup resolution = new HandleLookup(names.size(), receiver);
        if (caller.quota().take() > 0) {
            resolution.refuse(EdgeRejection.RATE_LIMITED.number());
            return;
        }
        caller.quota().owe(Math.max(0, names.size() - 1));
        for (int i = 0; i < names.size(); i++) {
            int index = i;
            OneAnswer<ResolveReply.Handle> answer = new OneAnswer<>(
                    InternalErrors.BINARY,
                    () -> HandleLookup.handle(Unavailable.FAILED),
                    handle -> resolution.answered(index, handle));
            answer.attempt(() -> service.ask(
                    feature,
                    kind.resolver().handleOf(service, caller.tenant(), names.get(index)),
                    reply -> answer.attempt(() -> answer.accept(HandleLookup.handle(reply.answer())))));
        }
        resolution.asked();
    }
}
