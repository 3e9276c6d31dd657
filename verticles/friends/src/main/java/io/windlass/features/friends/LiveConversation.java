package io.windlass.features.friends;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.signal.Conversation;
import java.util.Map;
import java.util.Optional;

/**
 * Handles the messages that a client sends on its live connection.
 *
 * <pre>
 *   {"op":"location","latitude":37.5,"longitude":127.1,"time":"...","accuracy_m":12}
 *   {"op":"radius","miles":5}
 * </pre>
 *
 * @param mayReport whether the client has the right to write, which a location needs
 */
record LiveConversation(LiveDesk desk, LiveSession session, boolean mayReport) implements Conversation {
    private static final String OP = "op";

    @Override
    public Optional<Malformed> hear(Map<String, Object> members, long nowNanos) {
        Object op = members.remove(OP);
        if ("location".equals(op) && !mayReport) {
            return Optional.of(new Malformed(
                    Malformed.FORBIDDEN,
                    OP,
                    "a location needs the scope write: ask for a token with user, or" + " with scope=read+write"));
        }
        if ("location".equals(op)) {
            return located(LocationReport.OWN.read("message", members), nowNanos);
        }
        return "radius".equals(op)
                ? widened(members)
                : Optional.of(new Malformed(FieldType.INVALID_FIELD, OP, "op must be location or radius"));
    }

    @Override
    public void ready() {
        desk.ready(session);
    }

    @Override
    public void close() {
        desk.close(session);
    }

    private Optional<Malformed> located(Read<LocationReport> read, long nowNanos) {
        if (read instanceof Read.Bad<LocationReport> bad) {
            return Optional.of(bad.why());
        }
        LocationReport report = ((Read.Good<LocationReport>) read).value();
        desk.moved(session, report.sighting(session.user().name(), nowNanos), report.accuracyMetres());
        return Optional.empty();
    }

    private Optional<Malformed> widened(Map<String, Object> members) {
        Field<Long> miles = FriendsFields.MILES;
        Object raw = members.get(miles.name());
        Read<Long> read =
                raw == null ? Read.bad(miles.missingCode(), miles.name(), "miles is required") : miles.read(raw);
        if (read instanceof Read.Bad<Long> bad) {
            return Optional.of(bad.why());
        }
        desk.widen(session, FriendsFields.metres(((Read.Good<Long>) read).value()));
        return Optional.empty();
    }
}
