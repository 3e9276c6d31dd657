package io.windlass.features.keys;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.RevokingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** API keys on the log, and the audit trail. */
public final class KeysFeature
        implements ScheduledFeature<Keys>,
                SplittableFeature<Keys>,
                SharingFeature<Keys>,
                DocumentedFeature<Keys>,
                RevokingFeature<Keys> {
    private static final long SECRET_MILLIS = 86_400_000;

    /** The time in which every node learns a secret before one signs with it, and by which their clocks may differ. */
    private static final long NOTICE_MILLIS = 60_000;

    private final Supplier<Drawn> keys;
    private final GrantSystems systems;

    /**
     * A new key, drawn before its request becomes a command so that the log never has the secret.
     *
     * @param text the key as clients send it
     * @param hash the hash that verifies it, hexadecimal
     */
    public record Drawn(String id, String text, String hash) {}

    /** Creates the feature; {@code keys} draws random keys. */
    public KeysFeature(Supplier<Drawn> keys, GrantSystems systems) {
        this.keys = keys;
        this.systems = systems;
    }

    @Override
    public String name() {
        return Grant.KEYS;
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public Priority priority() {
        return Priority.LEDGER;
    }

    @Override
    public List<RowType<?>> tables() {
        return Keys.TABLES;
    }

    @Override
    public Keys state(TableSource source) {
        return new Keys(source, systems);
    }

    @Override
    public List<MessageType<Command<Keys>>> commands() {
        return MessageTypes.of(KeysCommand.class);
    }

    @Override
    public List<MessageType<Event<Keys>>> events() {
        return MessageTypes.of(KeysEvent.class);
    }

    @Override
    public List<Endpoint<Keys>> endpoints() {
        return KeysEndpoints.all(keys, systems);
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name()).with(AccessRules.Rule.AUDITED, 1_201, 1_204, 1_205);
    }

    @Override
    public List<KeysRejection> rejections() {
        return List.of(KeysRejection.values());
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(Malformed.FORBIDDEN);
    }

    @Override
    public long sharedNumber(Keys committed) {
        return committed.head().changes();
    }

    /** Only the lowest partition has keys; an empty ring of another one would count as behind. */
    @Override
    public SharedTable shared(Keys committed) {
        return sharedNumber(committed) == 0 ? NOTHING_SHARED : committed.ring();
    }

    /** The plan that gives the cluster a secret for tokens, unless it has one. */
    public Plan<Keys> settingTokenSecret() {
        return KeysPlans.change(new KeysCommand.SetTokenSecret(keys.get().hash()));
    }

    /**
     * The plan that rotates the secret for tokens, or moves it to another sealing key; empty if neither is due. A
     * secret is rotated each day, after a restore, and if it cannot be opened.
     *
     * @param keyId the key that is to seal it, and with it all later secrets; empty for none
     * @param incarnation that of this cluster
     */
    public Optional<Plan<Keys>> renewingTokenSecret(
            KeyRing ring, Sealing sealing, String keyId, int incarnation, long nowMillis) {
        UnaryOperator<String> resealed = stored -> (stored.startsWith(KeyRing.RETIRED) ? KeyRing.RETIRED : "")
                + sealing.seal(
                        keyId,
                        0,
                        KeyRing.FIELD,
                        sealing.tryOpen(0, KeyRing.FIELD, stored.replace(KeyRing.RETIRED, ""))
                                .orElse(""));
        String secret = resealed.apply(ring.secret());
        boolean isUsable = !secret.isEmpty() && ring.incarnation() == incarnation;
        boolean hasKey = secret.equals(ring.secret());
        // A rotation ends the tokens of the previous secret, so they must have expired.
        boolean isYoung =
                Math.abs(nowMillis - ring.secretSinceMillis()) < (hasKey ? SECRET_MILLIS : KeyRing.LIFE_MILLIS);
        if (isUsable && isYoung) {
            return Optional.of(new KeysCommand.ReplaceTokenSecret(
                            ring.secret(),
                            secret,
                            ring.secretSinceMillis(),
                            resealed.apply(ring.previous()),
                            incarnation))
                    .filter(any -> !hasKey)
                    .map(KeysPlans::change);
        }
        String fresh = sealing.seal(keyId, 0, KeyRing.FIELD, keys.get().hash());
        String previous = resealed.apply(ring.signing(nowMillis));
        String mark = isUsable || previous.isEmpty() ? "" : KeyRing.RETIRED;

        return Optional.of(KeysPlans.change(new KeysCommand.ReplaceTokenSecret(
                ring.secret(),
                fresh,
                isUsable ? nowMillis + NOTICE_MILLIS : nowMillis - NOTICE_MILLIS,
                // An empty one would stand for the first secret.
                previous.isEmpty() && !ring.secret().isEmpty() ? fresh : mark + previous,
                incarnation)));
    }

    /** The plan that adds an action to the audit trail. */
    public Plan<Keys> recording(int tenant, String keyId, String action, int status) {
        int length = Math.min(action.codePointCount(0, action.length()), KeysCommand.RecordAction.CHARS_MAX / 2);
        KeysCommand command = new KeysCommand.RecordAction(
                tenant, keyId, action.substring(0, action.offsetByCodePoints(0, length)), status);
        return KeysPlans.change(command);
    }

    @Override
    public boolean isRevocation(Event<Keys> event) {
        return event instanceof KeysEvent.KeyRemoved
                || event instanceof KeysEvent.KeyExpirySet
                || event instanceof KeysEvent.KeyEnded;
    }

    @Override
    public Division<Keys> division() {
        return new Division<Keys>().inherited(StoredKey.ROWS, Keys.Head.ROWS, Keys.Tally.ROWS);
    }

    @Override
    public List<Command<Keys>> due(Keys committed, Deadlines deadlines) {
        return committed.surplus(deadlines.byAge()).stream()
                .<Command<Keys>>map(key -> new KeysCommand.RemoveKey(key.keyId(), Keys.EVERY_TENANT))
                .toList();
    }
}
