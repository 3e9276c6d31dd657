package io.windlass.edge.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.SampleGrants;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CallersTest {
    private final Random random = new Random(7);
    private final KeySecret old = KeySecret.draw(random);
    private final KeySecret young = KeySecret.draw(random);
    private final Callers callers = new Callers(
            List.of(
                    old.key("4294967295", "read", SampleGrants.SYSTEMS).orElseThrow(),
                    young.key("4294967295", "read+score", SampleGrants.SYSTEMS).orElseThrow()),
            () -> Quota.UNLIMITED);

    @Test
    void withoutKeysEverybodyMayDoEverything() {
        Caller caller = new Callers(List.of(), () -> Quota.UNLIMITED).ofKey("").orElseThrow();
        assertEquals(EnumSet.allOf(Scope.class), scopes(caller));
        assertEquals(0, caller.tenant());
    }

    @Test
    void severalKeysOfATenantAreValidAtOnce() {
        assertEquals(Set.of(Scope.READ), scopes(find("Bearer " + old.text()).orElseThrow()));
        Caller caller = find("bearer   " + young.text()).orElseThrow();
        assertEquals(Set.of(Scope.READ, Scope.SCORE), scopes(caller));
        assertEquals(-1, caller.tenant());
    }

    @Test
    void aKeyIsThePasswordOfAnyUser() {
        assertEquals(Set.of(Scope.READ), scopes(basic("grafana:" + old.text()).orElseThrow()));
        assertEquals(-1, basic(":" + young.text()).orElseThrow().tenant());
        List.of(old.text(), old.text() + ":", "a:b:" + old.text(), ":")
                .forEach(pair -> assertEquals(Optional.empty(), basic(pair), pair));
    }

    private Optional<Caller> basic(String pair) {
        return find("basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void everyChangedCharacterOfAKeyMakesItNobodys() {
        String key = young.text();
        for (int i = 0; i < key.length(); i++) {
            char other = key.charAt(i) == 'f' ? 'e' : 'f';
            String wrong = key.substring(0, i) + other + key.substring(i + 1);
            assertEquals(Optional.empty(), find("Bearer " + wrong), wrong);
        }
    }

    @Test
    void whatIsNoKeyIsNobodys() {
        List.of("", "Bearer", "Bearer ", "Basic " + old.text(), old.text(), "Bearer " + old.id())
                .forEach(text -> assertEquals(Optional.empty(), find(text), text));
        assertEquals(Optional.empty(), callers.ofKey(""));
        String swapped = new KeySecret(old.id(), young.secret()).text();
        assertEquals(Optional.empty(), find("Bearer " + swapped));
    }

    @Test
    void aKeyIsItsLineAndTheLineHasNoSecret() {
        ApiKey key = old.key("7", "read+write+score+operate+wallet:write:family:", SampleGrants.SYSTEMS)
                .orElseThrow();
        assertEquals(Optional.of(key), ApiKey.read(key.line(), SampleGrants.SYSTEMS));
        assertFalse(key.line().contains(old.secret()));
    }

    @Test
    void aLineThatIsWrongSomewhereIsNoKey() {
        String[] parts =
                old.key("7", "read", SampleGrants.SYSTEMS).orElseThrow().line().split(":", -1);
        String[] wrong = {"short", "-1", "read+reign", parts[3].substring(2)};
        for (int i = 0; i < parts.length; i++) {
            String[] broken = parts.clone();
            broken[i] = wrong[i];
            assertEquals(Optional.empty(), ApiKey.read(String.join(":", broken), SampleGrants.SYSTEMS));
            broken[i] = "";
            assertEquals(Optional.empty(), ApiKey.read(String.join(":", broken), SampleGrants.SYSTEMS));
        }
        assertEquals(Optional.empty(), ApiKey.read("7:4294967296:read", SampleGrants.SYSTEMS));
    }

    @Test
    void whatIsPrintedByAccidentHasNoSecret() {
        String all = old + " " + old.key("7", "read", SampleGrants.SYSTEMS) + " " + callers.ofKey("");
        assertFalse(all.contains(old.secret()));
        assertTrue(all.contains("(hash)"));
    }

    @Test
    void aReloadEndsTheKeysThatChangedAndNoOthers() {
        Caller unchanged = callers.ofKey(old.text()).orElseThrow();
        Caller narrowed = callers.ofKey(young.text()).orElseThrow();

        callers.configure(List.of(
                old.key("4294967295", "read", SampleGrants.SYSTEMS).orElseThrow(),
                young.key("4294967295", "score", SampleGrants.SYSTEMS).orElseThrow()));

        assertTrue(unchanged.isValid());
        assertFalse(narrowed.isValid());
        assertEquals(Set.of(Scope.SCORE), scopes(callers.ofKey(young.text()).orElseThrow()));
    }

    @Test
    void theFirstKeyEndsTheConnectionsThatHadNone() {
        Callers open = new Callers(List.of(), () -> Quota.UNLIMITED);
        Caller anonymous = open.stranger();

        open.configure(List.of(old.key("0", "read", SampleGrants.SYSTEMS).orElseThrow()));

        assertFalse(anonymous.isValid());
        assertTrue(open.stranger().lacksKey());
    }

    @Test
    void otherTenantsRunTheClusterOnlyWithoutAnOwnerOrUnderTheOldRule() {
        ApiKey other = old.key("2", "operate", SampleGrants.SYSTEMS).orElseThrow();
        List<ApiKey> owned =
                List.of(other, young.key("0", "operate", SampleGrants.SYSTEMS).orElseThrow());
        List<ApiKey> unowned = List.of(
                other, young.key("0", "keys:operate+read", SampleGrants.SYSTEMS).orElseThrow());

        assertFalse(of(owned, false).mayRunCluster(other.principal()));
        assertTrue(of(owned, false).mayRunCluster(owned.get(1).principal()));
        assertTrue(of(owned, true).mayRunCluster(other.principal()));
        assertTrue(of(unowned, false).mayRunCluster(other.principal()));
    }

    static Callers of(List<ApiKey> keys, boolean isLegacy) {
        return new Callers(keys, () -> Quota.UNLIMITED, new WithoutSecret(), Optional.empty(), isLegacy);
    }

    private Optional<Caller> find(String authorization) {
        return callers.find(new Credentials(Optional.of(authorization), Optional.empty()));
    }

    static Set<Scope> scopes(Caller caller) {
        return caller.principal().grants().stream().map(Grant::action).collect(Collectors.toSet());
    }

    /** The log of a cluster that has not signed a token yet. */
    private static final class WithoutSecret implements KeyLog {
        @Override
        public Optional<KeyRing> ring() {
            return Optional.of(KeyRing.EMPTY);
        }

        @Override
        public void setTokenSecret(Consumer<Answer> onAnswer) {
            onAnswer.accept(Unavailable.FAILED);
        }

        @Override
        public void record(Principal caller, String action, int status, Runnable then) {
            then.run();
        }
    }
}
