package io.windlass.server.chaos.year;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Each customer befriends a guide and shares locations. One who leaves is erased from all systems. */
final class FriendsDepartment implements Department {
    private static final int GUIDES = 4;

    /** A little less than the retention of locations. */
    private static final Duration HISTORY = Duration.ofDays(29);

    private final PatientClient api;
    private final List<Instant> reports = new ArrayList<>();

    FriendsDepartment(PatientClient api) {
        this.api = api;
    }

    @Override
    public void work(BusinessDay day) {
        for (int customer : day.joining()) {
            api.put("/v1/users/u" + customer, "{'name':'Customer %d'}", customer);
            api.put("/v1/users/u" + customer + "/friends/guide" + customer % GUIDES, "{}");
        }
        SideBySide.start(day.leaving(), customer -> api.post("/v1/users/u" + customer + "/erase", "{}"))
                .join();
        report(day, day.noon());
        reports.add(day.noon());
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        Map<String, Long> present = Findings.counts(day.present().stream().map(customer -> "u" + customer));
        findings.compare(
                "profiles",
                present,
                Findings.counts(api.list("/v1/users", "users").stream()
                        .map(user -> user.path("user_id").asText())));
        Instant from = day.noon().minus(HISTORY);
        List<String> friends = new ArrayList<>();
        List<String> nearby = new ArrayList<>();
        // A future time counts as now.
        report(day, day.plus(1).noon());
        for (int guide = 0; guide < GUIDES; guide++) {
            String path = "/v1/users/guide" + guide;
            api.list(path + "/friends", "friendships")
                    .forEach(one -> friends.add(one.path("friend_id").asText()));
            nearby.addAll(api.get(path + "/friends/nearby").json().findValuesAsText("user"));
            List<String> history =
                    api.get(path + "/locations?from=" + from).json().findValuesAsText("time");
            findings.compare(
                    "location history",
                    Findings.counts(reports.stream()
                            .filter(time -> !time.isBefore(from))
                            .map(Instant::toString)),
                    Findings.counts(history.stream()
                            .map(Instant::parse)
                            .filter(reports::contains)
                            .map(Instant::toString)));
        }
        findings.compare("friendships", present, Findings.counts(friends.stream()));
        findings.compare("nearby friends", present, Findings.counts(nearby.stream()));
    }

    private void report(BusinessDay day, Instant time) {
        List<String> locations = Stream.concat(
                        IntStream.range(0, GUIDES).mapToObj(guide -> "guide" + guide),
                        day.present().stream().map(customer -> "u" + customer))
                .map(user -> "{'user':'%s','latitude':37.5,'longitude':127,'time':'%s'}".formatted(user, time))
                .toList();
        api.post("/v1/locations", "{'locations':%s}", locations);
    }
}
