package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Each customer causes four jobs, which must be done once. A mail succeeds, an invoice fails once, an export becomes a
 * dead letter and is redriven, and a reminder is delayed. Each day has new workers, of which one dies with its jobs.
 */
final class QueueDepartment implements Department {
    private static final String GROUP = "/v1/groups/workers/";
    private static final int DELIVERIES = 3;
    private static final int REMINDER_DAYS = 40;
    /** A group with unread messages is looked at every 30 days, and stays for their 45. */
    private static final int IDLE_GROUP_DAYS = 90;

    private static final Map<String, Integer> FAILURES =
            Map.of("mail", 0, "invoice", 1, "export", DELIVERIES, "reminder", 0);

    /** A command may fill a quarter of a log segment, and the campaign's segments are small. */
    private static final int JOBS_PER_REQUEST = 150;

    private final PatientClient api;
    private final Map<String, Integer> dueDays = new HashMap<>();
    private final Map<String, Integer> failuresLeft = new HashMap<>();
    private final Map<String, Long> done = new HashMap<>();
    private List<String> lastBatch = List.of();

    QueueDepartment(PatientClient api) {
        this.api = api;
    }

    @Override
    public void open() {
        api.put("/v1/topics/jobs", "{'partitions':4,'retention_hours':1080,'max_deliveries':%d}", DELIVERIES);
    }

    @Override
    public void work(BusinessDay day) {
        redrive();
        List<String> batch = new ArrayList<>();
        for (int customer : day.joining()) {
            FAILURES.keySet().stream().sorted().forEach(kind -> batch.add(job(kind, customer, day)));
        }
        send(batch);
        // A retry stores nothing, also days later.
        send(lastBatch);
        lastBatch = batch;
        poll("dying-" + day.number(), 2);
        drain("worker-" + day.number());
        api.post(
                "/v1/groups/report-" + day.number() + "/poll",
                "{'member':'once','topics':['jobs'],'limit':1,'auto_ack':true}");
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        leave("dying-" + day.number());
        redrive();
        drain("worker-" + day.number());
        findings.compare(
                "jobs",
                Findings.counts(dueDays.keySet().stream().filter(job -> dueDays.get(job) <= day.number())),
                done);
        int groups = api.get("/v1/groups").json().path("groups").size();
        findings.check("idle groups", groups <= 3 + IDLE_GROUP_DAYS / day.stride(), groups + " groups are left");
    }

    private String job(String kind, int customer, BusinessDay day) {
        String job = kind + "-" + customer;
        int delay = kind.equals("reminder") ? REMINDER_DAYS : 0;
        dueDays.put(job, day.number() + delay);
        failuresLeft.put(job, FAILURES.get(kind));
        String due = delay == 0 ? "" : ",'deliver_at':'" + day.noon().plus(Duration.ofDays(delay)) + "'";
        return "{'key':'u%d','value':'%s','message_id':'%2$s','headers':{'text':'%3$s'}%4$s}"
                .formatted(customer, job, "x".repeat(1_000), due);
    }

    private void send(List<String> batch) {
        for (int first = 0; first < batch.size(); first += JOBS_PER_REQUEST) {
            List<String> part = batch.subList(first, Math.min(batch.size(), first + JOBS_PER_REQUEST));
            api.post("/v1/topics/jobs/messages", "{'messages':%s}", part);
        }
    }

    private void drain(String worker) {
        for (JsonNode jobs = poll(worker, 100); !jobs.isEmpty(); jobs = poll(worker, 100)) {
            Map<String, List<JsonNode>> receipts = new TreeMap<>();
            for (JsonNode message : jobs) {
                String job = message.path("value").asText();
                boolean fails = failuresLeft.merge(job, -1, Integer::sum) >= 0;
                done.merge(job, fails ? 0L : 1L, Long::sum);
                receipts.computeIfAbsent(fails ? "nack" : "ack", verb -> new ArrayList<>())
                        .add(message.path("receipt"));
            }
            receipts.forEach((verb, all) -> api.post(GROUP + verb, "{'receipts':%s}", all));
        }
        // This gives back the jobs of a poll whose answer was lost.
        leave(worker);
    }

    private void leave(String worker) {
        api.remove("POST", GROUP + "leave", "{'member':'" + worker + "'}");
    }

    private JsonNode poll(String worker, int limit) {
        String request = "{'member':'%s','topics':['jobs'],'share':'keys','limit':%d,'visible_seconds':3600}";
        return api.post(GROUP + "poll", request, worker, limit).json().path("messages");
    }

    private void redrive() {
        api.post("/v1/topics/jobs/dead-letters/redrive", "{'reason':'the export works again'}");
    }
}
