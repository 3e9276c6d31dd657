package io.windlass.metrics.alerting;

import java.util.List;
import java.util.Map;

/**
 * The last notification of an alert group.
 *
 * @param labels that the alerts share
 * @param firing keys of the alerts that the last message called firing
 * @param lastAt the time of that message
 * @param count of messages so far
 */
record NotifiedGroup(
        String route, Map<String, String> labels, List<String> firing, long lastAt, long count) {

    static String key(String route, Map<String, String> labels) {
        return Alert.fingerprint(route + "\n" + new java.util.TreeMap<>(labels));
    }

    String key() {
        return key(route, labels);
    }
}
