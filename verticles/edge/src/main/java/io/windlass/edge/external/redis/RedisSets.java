package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the sorted sets that {@link RedisSink} writes, once they have the scores of all partitions:
 * a Redis that has lost its data would give wrong ranks until then.
 */
public record RedisSets(RedisClient client, Supplier<List<Integer>> partitions) implements SortedSets {
    /**
     * Returns the first member's index, the number of higher scores, then members and scores. The
     * arguments are either a start index and the count minus one, or the counts before and after a
     * member followed by that member, or the direction (1 or -1), the count minus one, and the member
     * and score to continue after. Names are compared by bytes, since Lua's order depends on the locale.
     */
    private static final String STRETCH = """
            local from, last = tonumber(ARGV[1]), ARGV[1] + ARGV[2]
            if ARGV[4] then
              local low, high = 0, redis.call('ZCARD', KEYS[1])
              while low < high do
                local middle = math.floor((low + high) / 2)
                local member = redis.call('ZREVRANGE', KEYS[1], middle, middle, 'WITHSCORES')
                local order = member[2] - ARGV[4]
                for i = 1, #ARGV[3] + 1 do
                  if order ~= 0 then break end
                  order = (member[1]:byte(i) or -1) - (ARGV[3]:byte(i) or -1)
                end
                if order * ARGV[1] > 0 then high = middle else low = middle + 1 end
              end
              from, last = low, low + ARGV[2]
            elseif ARGV[3] then
              local place = redis.call('ZREVRANK', KEYS[1], ARGV[3])
              if not place then return {0, 0} end
              from, last = math.max(0, place - ARGV[1]), place + ARGV[2]
            end
            local members = redis.call('ZREVRANGE', KEYS[1], from, last, 'WITHSCORES')
            local above = 0
            if members[2] then above = redis.call('ZCOUNT', KEYS[1], '(' .. members[2], '+inf') end
            table.insert(members, 1, above)
            table.insert(members, 1, from)
            return members
            """;

    /** The same for a set whose lowest score is first. */
    private static final String ASCENDING_STRETCH =
            STRETCH.replace("ZREV", "Z").replace("'(' .. members[2], '+inf'", "'-inf', '(' .. members[2]");

    @Override
    public boolean hasSeveralWriters() {
        return partitions.get().size() > 1;
    }

    @Override
    public boolean isThere() {
        return true;
    }

    @Override
    public void read(
            int tenant, String set, boolean isAscending, long place, int count, Consumer<Optional<Stretch>> onRead) {
        if (count == 0) {
            onRead.accept(Optional.of(new Stretch(place, 0, List.of())));
            return;
        }
        send(stretch(tenant, set, isAscending).with(place, count - 1), RedisSets::stretch, onRead);
    }

    @Override
    public void after(
            int tenant, String set, boolean isAscending, Member last, int count, Consumer<Optional<Stretch>> onRead) {
        Keyed request =
                stretch(tenant, set, isAscending).with(isAscending ? 1 : -1, count - 1, last.name(), last.score());
        send(request, RedisSets::stretch, onRead);
    }

    @Override
    public void around(
            int tenant, String set, boolean isAscending, String member, int each, Consumer<Optional<Stretch>> onRead) {
        Keyed request = stretch(tenant, set, isAscending).with(each, each, member);
        send(request, RedisSets::stretch, onRead);
    }

    @Override
    public void find(int tenant, String set, List<String> members, Consumer<Optional<List<Member>>> onFound) {
        Keyed request = Keyed.of(Command.ZMSCORE, client.settings().key(tenant, set), members.toArray());
        send(request, scores -> found(members, scores), onFound);
    }

    private Keyed stretch(int tenant, String set, boolean isAscending) {
        String key = client.settings().key(tenant, set);
        return new Keyed(key, Request.cmd(Command.EVAL)).with(isAscending ? ASCENDING_STRETCH : STRETCH, 1, key);
    }

    private <T> void send(Keyed request, Function<Response, T> reader, Consumer<Optional<T>> onRead) {
        List<Integer> all = partitions.get();
        int mark = Lineage.generation(all.get(0)) + 1;
        client.line()
                .compose(line -> line.send(List.of(Keyed.of(Command.ZCOUNT, line.complete(), mark, mark), request)))
                .compose(replies -> replies.get(0).toInteger() == all.size()
                        ? Future.succeededFuture(reader.apply(replies.get(1)))
                        : Future.failedFuture("scores are missing"))
                .onComplete(read -> onRead.accept(read.succeeded() ? Optional.of(read.result()) : Optional.empty()));
    }

    private static Stretch stretch(Response answer) {
        List<Member> members = new ArrayList<>();
        for (int i = 2; i < answer.size(); i += 2) {
            members.add(member(answer.get(i).toString(), answer.get(i + 1)));
        }
        return new Stretch(answer.get(0).toLong(), answer.get(1).toLong(), members);
    }

    private static List<Member> found(List<String> members, Response scores) {
        List<Member> found = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            if (scores.get(i) != null) {
                found.add(member(members.get(i), scores.get(i)));
            }
        }
        return found;
    }

    /** Redis may write only the first 17 digits of a large score, which identify its {@code double}. */
    private static Member member(String name, Response score) {
        return new Member(name, (long) Double.parseDouble(score.toString()));
    }
}
