package io.windlass.features.friends;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.signal.LiveClient;
import java.util.LinkedHashMap;
import java.util.Map;

/** The unsent messages about one client's invitations, at most one for each other user. Used on its event loop. */
final class InvitationNews {
    private final LiveClient client;
    private final Map<String, Document> unsent = new LinkedHashMap<>();

    InvitationNews(LiveClient client) {
        this.client = client;
    }

    /** Takes a {@link Signal} about the invitation from or to {@code user}. */
    void take(int kind, String user) {
        if (kind == Signal.UNINVITED) {
            unsent.remove(user);
            return;
        }
        unsent.put(user, out -> {
            out.text("op", kind == Signal.INVITED ? "invited" : "accepted");
            out.text("user", user);
        });
    }

    /** Sends the messages, unless the client is slow. */
    void push() {
        if (!unsent.isEmpty() && client.isReady()) {
            unsent.values().forEach(client::send);
            unsent.clear();
            client.flush();
        }
    }
}
