package io.windlass.features.keys;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.RevokingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.function.Supplier;

/** API keys on the log, and the audit trail. */
public final class KeysFeature
        implements ScheduledFeature<Keys>,
                SplittableFeature<Keys>,
                SharingFeature<Keys>,
                DocumentedFeature<Keys>,
                RevokingFeature<Keys> {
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
