package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.KeyClaims;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Command objects that carry the claims of their keys, and their replies. */
final class ClaimingCommands<S> implements PackedItems<S> {
    private final List<Command<S>> commands;
    private final boolean areSingle;
    private final int partition;
    private final int commandBytes;
    private final KeyClaims claims = new KeyClaims();
    private final Reply[] replies;

    /** {@code partition} is the index of the one that decides them all. */
    ClaimingCommands(List<Command<S>> commands, boolean areSingle, int partition) {
        this.commands = commands;
        this.areSingle = areSingle;
        this.partition = partition;
        this.commandBytes = commands.stream().mapToInt(Command::bytes).sum() / commands.size();
        this.replies = new Reply[commands.size()];
        Arrays.fill(replies, Reply.of(KeyClaim.ALONE));
    }

    Reply reply(int index) {
        return replies[index];
    }

    @Override
    public Optional<KeyClaims> claims() {
        return Optional.of(claims);
    }

    @Override
    public Command<S> command(int index) {
        return commands.get(index);
    }

    @Override
    public int count() {
        return commands.size();
    }

    @Override
    public int commandBytes() {
        return commandBytes;
    }

    @Override
    public int partition(int index, int partitions) {
        return partition;
    }

    @Override
    public boolean areSingle() {
        return areSingle;
    }

    @Override
    public OptionalInt chargedTenant() {
        return commands.get(0).chargedTenant();
    }

    @Override
    public Growth growth(S state, int index) {
        return command(index).growth(state);
    }

    @Override
    public Optional<Holder> holder(S state, int index) {
        return command(index).holder(state);
    }

    @Override
    public void answered(int index, Answer answer, boolean isReplayed) {
        replies[index] = new Reply(answer, List.of(), isReplayed);
    }

    @Override
    public void stands(int index, int number, long sequence) {
        Reply reply = replies[index];
        List<Position> positions = new ArrayList<>(reply.positions());
        positions.add(new Position(number, sequence));
        replies[index] = new Reply(reply.answer(), List.copyOf(positions), reply.replayed());
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return replies[index].answer() instanceof Unavailable why ? Optional.of(why.reason()) : Optional.empty();
    }
}
