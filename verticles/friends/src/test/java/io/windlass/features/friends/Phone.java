package io.windlass.features.friends;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.SharedMessage;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A client that keeps the messages it receives. */
final class Phone implements LiveClient {
    /** All messages in short, for example {@code moved ben 812.4}. */
    final List<String> told = new ArrayList<>();

    /** The friends on its screen, with how far they are in tenths of a metre. */
    final Map<String, Long> screen = new TreeMap<>();

    boolean isReady = true;

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public void send(Document message) {
        Map<String, Object> members = Members.of(message);
        if (members.get("op").equals("left")) {
            told.add("left " + members.get("user") + " " + members.get("reason"));
            screen.remove(members.get("user"));
        } else if (members.get("op").equals("error")) {
            told.add("error " + members.get("code"));
        } else {
            told.add("snapshot");
            screen.clear();
            for (Object one : (List<?>) members.get("friends")) {
                Map<?, ?> friend = (Map<?, ?>) one;
                BigDecimal metres = (BigDecimal) friend.get("distance_m");
                show((String) friend.get("user"), metres.unscaledValue().longValueExact());
            }
        }
    }

    @Override
    public void send(SharedMessage message, String name, long tenths) {
        byte[] user = message.text(
                document -> Members.of(document).get("user").toString().getBytes(StandardCharsets.UTF_8));
        show(new String(user, StandardCharsets.UTF_8), tenths);
    }

    @Override
    public void flush() {}

    private void show(String user, long tenths) {
        told.add("moved " + user + " " + tenths / 10);
        screen.put(user, tenths);
    }
}
