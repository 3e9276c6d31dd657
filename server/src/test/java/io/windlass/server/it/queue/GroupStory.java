package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The seeded life of a group, which notes what a broker answers. Each episode begins and ends in a stable group.
 * Kafka picks a new leader by a hash of the random ids, so no note depends on who leads.
 */
final class GroupStory {
    private static final int SHORT_SESSION_MILLIS = 4_000;

    private final int port;
    private final String group;
    private final Random random;
    private final WireMember outsider;
    private final List<WireMember> members = new ArrayList<>();
    private final List<WireMember> former = new ArrayList<>();
    private final Map<WireMember, CompletableFuture<JoinGroupResponseData>> joins = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private int names;

    GroupStory(int port, long seed) {
        this.port = port;
        this.group = "story" + seed;
        this.random = new Random(seed);
        this.outsider = new WireMember(port, group, "outsider");
    }

    List<String> run() {
        List<Runnable> episodes = new ArrayList<>(List.of(
                this::followASlowLeader, this::missARebalance, this::missARebalanceAsStatic, this::abandonAnId));
        for (int i = 0; i < 4; i++) {
            episodes.addAll(List.of(this::come, this::leave, this::changeProtocols, this::restartAsStatic));
        }
        Collections.shuffle(episodes, random);
        for (Runnable episode : episodes) {
            while (members.size() < 2) {
                come();
            }
            episode.run();
            probe();
        }
        members.forEach(member -> note(member, "leaves", member.leave()));
        probe();
        return notes;
    }

    private void come() {
        WireMember member = newcomer(random.nextInt(3) == 0);
        member.joinVersion = random.nextInt(member.instance == null ? 2 : 5, 10);
        enter(member);
        rebalance();
    }

    private void leave() {
        WireMember member = any(members);
        note(member, "leaves", member.leave());
        drop(member);
        rebalance();
    }

    private void changeProtocols() {
        WireMember stranger = newcomer(random.nextBoolean());
        stranger.protocols = List.of("other");
        noteJoin(stranger, stranger.join().join());
        WireMember member = any(members);
        member.protocols = member.protocols.size() == 1 ? List.of("range", "sticky") : List.of("sticky");
        joins.put(member, member.join());
        rebalance();
    }

    /** A new process takes the place of a static member, in a stable group or during a rebalance. */
    private void restartAsStatic() {
        WireMember old = staticMember();
        boolean isRebalancing = random.nextBoolean();
        if (isRebalancing) {
            enter(newcomer(false));
            awaitRebalance();
        }
        WireMember fresh = new WireMember(port, group, old.name);
        fresh.instance = old.instance;
        fresh.protocols = old.protocols;
        drop(old);
        members.add(fresh);
        if (isRebalancing) {
            syncAll(joinAll(members), members, () -> {});
        } else {
            resume(fresh);
        }
        note(old, "beats", old.beat(old.generation));
    }

    /** A follower waits for longer than its session, then lives on heartbeats or commits, and falls silent. */
    private void followASlowLeader() {
        WireMember member = newcomer(false);
        member.sessionMillis = SHORT_SESSION_MILLIS;
        enter(member);
        awaitRebalance();
        syncAll(joinAll(members), members, () -> outlastASession(() -> {}));
        boolean commits = random.nextBoolean();
        outlastASession(() ->
                assertEquals(Errors.NONE, commits ? member.commit(member.generation) : member.beat(member.generation)));
        drop(member);
        rebalance();
    }

    private void missARebalance() {
        WireMember slow = newcomer(false);
        enter(slow);
        rebalance();
        drop(slow);
        enter(newcomer(false));
        awaitRebalance();
        syncAll(joinAll(members), members, () -> {});
        noteJoin(slow, slow.join().join());
    }

    /** It keeps its place, and either comes back or is removed when the time for syncing ends. */
    private void missARebalanceAsStatic() {
        WireMember slow = staticMember();
        enter(newcomer(false));
        awaitRebalance();
        List<WireMember> others =
                members.stream().filter(one -> !one.equals(slow)).toList();
        syncAll(joinAll(others), others, () -> {});
        note(slow, "beats", slow.beat(slow.generation));
        if (random.nextBoolean()) {
            resume(slow);
        } else {
            drop(slow);
            rebalance();
        }
    }

    private void abandonAnId() {
        WireMember ghost = newcomer(false);
        ghost.sessionMillis = SHORT_SESSION_MILLIS;
        noteJoin(ghost, ghost.join().join());
        note(ghost, "beats", ghost.beat(1));
        if (random.nextBoolean()) {
            note(ghost, "leaves", ghost.leave());
        }
        come();
        noteJoin(ghost, ghost.join().join());
    }

    private WireMember newcomer(boolean isStatic) {
        WireMember member = new WireMember(port, group, "m" + ++names);
        member.instance = isStatic ? member.name : null;
        return member;
    }

    private WireMember staticMember() {
        if (members.stream().allMatch(one -> one.instance == null)) {
            enter(newcomer(true));
            rebalance();
        }
        return any(members.stream().filter(one -> one.instance != null).toList());
    }

    private void enter(WireMember member) {
        if (member.instance == null && member.joinVersion >= 4) {
            noteJoin(member, member.join().join());
        }
        members.add(member);
        joins.put(member, member.join());
    }

    private void resume(WireMember member) {
        noteJoin(member, member.join().join());
        note(member, "syncs", member.sync().join());
    }

    private void drop(WireMember member) {
        members.remove(member);
        former.add(member);
    }

    private void rebalance() {
        if (joins.size() < members.size()) {
            awaitRebalance();
            probe();
        }
        WireMember leader = joinAll(members);
        probe();
        syncAll(leader, members, () -> {});
    }

    private void awaitRebalance() {
        Await.until(outsider::describe, found -> found.groupState().equals("PreparingRebalance"));
    }

    /** Returns the leader. */
    private WireMember joinAll(List<WireMember> present) {
        present.forEach(member -> joins.computeIfAbsent(member, WireMember::join));
        present.forEach(member -> noteJoin(member, joins.get(member).join()));
        WireMember leader = present.stream()
                .filter(member -> joins.get(member).join().leader().equals(member.id))
                .findFirst()
                .orElseThrow();
        notes.add("the leader sees "
                + joins.get(leader).join().members().stream()
                        .map(one -> new String(one.metadata(), StandardCharsets.UTF_8))
                        .sorted()
                        .toList());
        joins.clear();
        return leader;
    }

    private void syncAll(WireMember leader, List<WireMember> present, Runnable beforeTheLeader) {
        Map<WireMember, CompletableFuture<String>> answers = new HashMap<>();
        present.stream().filter(one -> !one.equals(leader)).forEach(one -> answers.put(one, one.sync()));
        beforeTheLeader.run();
        answers.put(leader, leader.sync(members, 1 + random.nextInt(3)));
        present.forEach(member -> note(member, "syncs", answers.get(member).join()));
    }

    /** Repeats a step until the broker has expelled a silent member of another group. */
    private void outlastASession(Runnable step) {
        WireMember silent = new WireMember(port, group + "-timer", "timer");
        silent.instance = silent.name;
        silent.sessionMillis = SHORT_SESSION_MILLIS + 1_000;
        assertEquals(0, silent.join().join().errorCode());
        Await.until(() -> {
            step.run();
            return silent.describe().members().isEmpty();
        });
    }

    /** Sends requests that change no membership, some of them stale. */
    private void probe() {
        var found = outsider.describe();
        notes.add(found.groupState() + " with " + found.members().size());
        note(outsider, "commits", outsider.commit(-1));
        WireMember member =
                any(members.stream().filter(one -> !joins.containsKey(one)).toList());
        int generation = member.generation - random.nextInt(3) / 2;
        note(member, "beats", member.beat(generation));
        note(member, "commits", member.commit(generation));
        if (!found.groupState().equals("CompletingRebalance")) {
            note(member, "syncs", member.sync().join());
        }
        if (!former.isEmpty()) {
            WireMember gone = any(former);
            note(
                    gone,
                    "is gone",
                    List.of(
                            gone.beat(gone.generation),
                            gone.commit(gone.generation),
                            gone.sync().join(),
                            gone.leave()));
        }
    }

    private WireMember any(List<WireMember> some) {
        return some.get(random.nextInt(some.size()));
    }

    private void noteJoin(WireMember member, JoinGroupResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        note(member, "joins", error == Errors.NONE ? answer.generationId() + " " + answer.protocolName() : error);
    }

    private void note(WireMember member, String action, Object answer) {
        notes.add(member.name + " " + action + ": " + answer);
    }
}
