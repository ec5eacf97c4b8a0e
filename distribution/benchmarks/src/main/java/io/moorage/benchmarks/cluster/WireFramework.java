package io.moorage.benchmarks.cluster;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.FrameworkId;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** A scheduler on Mesos' HTTP API that launches trivial tasks on whatever it is offered, and acknowledges what it hears. One thread. */
public final class WireFramework implements AutoCloseable {
    public static final double CPUS = 0.01;
    public static final double MEM_MIB = 1;
    private static final int TASKS_PER_OFFER = 500;
    /** So many tasks are launched before others are known to run: who wrote them all at once would hear nothing meanwhile. */
    private static final int AHEAD_MAX = 10_000;

    /** The limit on unfinished tasks in one executor; their updates fit in the agent's queue. */
    private static final int IN_EXECUTOR_MAX = 1_000;

    private static final int UNANSWERED_MAX = 1_000;
    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final WireCodec CODEC = new WireCodec(new WireLimits(RECORD_BYTES_MAX, 100, 10_000_000));
    private static final String SUBSCRIBE = """
            {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "bench", "roles": ["bench"],
                "capabilities": [{"type": "MULTI_ROLE"}, {"type": "PARTITION_AWARE"}]}}}""";

    private final HttpClient http;
    private final Endpoint master;
    private final Encoding encoding;
    private final InputStream stream;
    private final HttpConnection calls;
    private final byte[] head;
    private final RecordIo records = new RecordIo(RECORD_BYTES_MAX);
    private final List<Message> heard = new ArrayList<>();
    private final byte[] chunk = new byte[256 << 10];
    /** Calls without an answer, in the order in which they were made. */
    private final ConcurrentLinkedQueue<byte[]> unanswered = new ConcurrentLinkedQueue<>();
    /** One for each call that may still be made before others are answered. */
    private final Semaphore room = new Semaphore(UNANSWERED_MAX);

    private volatile boolean broken;
    private final Message id;
    /** Offers that were not needed yet, by id. */
    private final Map<Message, Message> spare = new LinkedHashMap<>();

    /** The ids of the agents that its tasks run on, by those of the tasks. */
    private final Map<Message, Message> running = new HashMap<>();

    private long launched;

    public WireFramework(Endpoint master, Encoding encoding) throws IOException, InterruptedException {
        this.master = master;
        http = master.newClient();
        this.encoding = encoding;
        var answer = http.send(
                master.request("/api/v1/scheduler")
                        .header("Content-Type", encoding.mediaType())
                        .header("Accept", encoding.mediaType())
                        .POST(HttpRequest.BodyPublishers.ofByteArray(bytes(SUBSCRIBE)))
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        stream = answer.body();
        head = HttpConnection.head(
                "/api/v1/scheduler",
                encoding.mediaType(),
                answer.headers().firstValue("mesos-stream-id").orElseThrow());
        calls = new HttpConnection(master);
        id = next().message("subscribed")
                .flatMap(event -> event.message("framework_id"))
                .orElseThrow();
        Thread.ofPlatform().daemon().name("wire-answers").start(this::readAnswers);
    }

    private byte[] bytes(String json) throws WireException {
        return CODEC.encode(
                encoding,
                CODEC.decode(
                        Encoding.JSON,
                        json.getBytes(java.nio.charset.StandardCharsets.UTF_8),
                        Schema.mesosV1().message("scheduler.Call")));
    }

    private void readAnswers() {
        try {
            while (true) {
                int status = calls.read().status();
                var call = unanswered.remove();
                if (status == 503) { // the master has no time for it now
                    write(call);
                    calls.flush();
                } else if (status == 202) {
                    room.release();
                } else {
                    throw new IOException("A call returned status " + status);
                }
            }
        } catch (IOException closed) {
            broken = true;
            room.release(UNANSWERED_MAX);
        }
    }

    /** What was written leaves before it waits. */
    private Message next() throws IOException {
        while (heard.isEmpty()) {
            if (calls != null) {
                calls.flush();
            }
            int count = stream.read(chunk);
            if (count < 0) {
                throw new IOException("The master closed the stream.");
            }
            for (var record : records.read(Arrays.copyOf(chunk, count))) {
                heard.add(CODEC.decode(encoding, record, Schema.mesosV1().message("scheduler.Event")));
            }
        }
        return heard.removeFirst();
    }

    public void suppress() throws IOException {
        call("SUPPRESS", "suppress", newMessage("scheduler.Call.Suppress").build());
        calls.flush();
    }

    /** Revives, and returns when it holds offers of so many agents. */
    public void awaitOffers(int agents) throws IOException {
        call("REVIVE", "revive", newMessage("scheduler.Call.Revive").build());
        while (spare.size() < agents) {
            nextStatus();
        }
    }

    /** Suppresses, and returns its offers. */
    public void release() throws IOException {
        suppress();
        declineSpare();
        awaitAnswers();
    }

    private void call(String type, String member, Message body) throws IOException {
        if (!room.tryAcquire()) {
            calls.flush();
            take(1);
        }
        write(encoded(type, member, body));
    }

    private byte[] encoded(String type, String member, Message body) {
        return CODEC.encode(
                encoding,
                newMessage("scheduler.Call")
                        .set("framework_id", id)
                        .set("type", type)
                        .set(member, body)
                        .build());
    }

    private void write(byte[] call) throws IOException {
        synchronized (calls) {
            unanswered.add(call);
            calls.post(head, call);
        }
    }

    /** Launches so many tasks and returns once all were heard to run, and that is acknowledged. */
    public void launch(int tasks) throws IOException {
        int toLaunch = tasks;
        while (running.size() < tasks) {
            int ahead = tasks - toLaunch - running.size();
            int now = Math.min(toLaunch, AHEAD_MAX - ahead);
            if (now >= Math.min(toLaunch, TASKS_PER_OFFER)) {
                toLaunch -= accept(now);
            }
            var status = nextStatus();
            if (status.isPresent()) {
                running.put(id(status.get(), "task_id"), id(status.get(), "agent_id"));
            }
        }
        awaitAnswers();
    }

    /** Runs tasks in a custom executor. Returns when all have finished and their statuses are acknowledged. */
    public void complete(int tasks, Message executor) throws IOException {
        long last = launched + tasks;
        var finished = new HashSet<Message>();
        while (finished.size() < tasks) {
            int left = (int) (last - launched);
            int now = Math.min(left, IN_EXECUTOR_MAX - (tasks - left - finished.size()));
            if (now > 0
                    && now >= Math.min(left, IN_EXECUTOR_MAX / 4)
                    && spare.values().stream().mapToInt(WireFramework::room).sum() > now) {
                // Freed resources return in many small offers, all of the same agent.
                accept(List.copyOf(spare.values()), now, Optional.of(executor));
                spare.clear();
            }
            var status = nextStatus();
            var state = status.flatMap(update -> update.text("state")).orElse("TASK_RUNNING");
            if (state.equals("TASK_FINISHED")) {
                finished.add(id(status.get(), "task_id"));
            } else if (!state.equals("TASK_RUNNING")) {
                throw new IOException("A task did not finish: " + status.get());
            }
        }
        awaitAnswers();
    }

    /** Kills so many of its tasks, each after the answer to the one before. */
    public void killOneByOne(int count) throws IOException {
        for (var task : List.copyOf(running.entrySet()).subList(0, count)) {
            call(
                    "KILL",
                    "kill",
                    newMessage("scheduler.Call.Kill")
                            .set("task_id", task.getKey())
                            .set("agent_id", task.getValue())
                            .build());
            awaitAnswers();
        }
    }

    /** Returns once all its tasks were heard to be over, and that is acknowledged. */
    public void awaitEnds() throws IOException {
        while (!running.isEmpty()) {
            nextStatus().ifPresent(status -> running.remove(id(status, "task_id")));
        }
        awaitAnswers();
    }

    private static Message id(Message status, String field) {
        return status.message(field).orElseThrow();
    }

    /** Of the next event if it has one, which is acknowledged; offers are kept. */
    private Optional<Message> nextStatus() throws IOException {
        var event = next();
        if (event.has("offers")) {
            keep(event);
        }
        event.message("rescind").flatMap(rescind -> rescind.message("offer_id")).ifPresent(spare::remove);
        var status = event.message("update").flatMap(update -> update.message("status"));
        if (status.isPresent() && status.get().has("uuid")) {
            acknowledge(status.get());
        }
        return status;
    }

    private void keep(Message event) {
        event.message("offers")
                .orElseThrow()
                .messages("offers")
                .forEach(offer -> spare.put(offer.message("id").orElseThrow(), offer));
    }

    /** As many as there is room for; returns how many. */
    private int accept(int tasks) throws IOException {
        int accepted = 0;
        for (var offers = spare.values().iterator(); offers.hasNext() && accepted < tasks; ) {
            var offer = offers.next();
            int now = Math.min(TASKS_PER_OFFER, Math.min(tasks - accepted, room(offer)));
            if (now > 0) {
                accept(List.of(offer), now, Optional.empty());
                accepted += now;
                offers.remove();
            }
        }
        return accepted;
    }

    /** Refuses whatever it is offered for that time and wants to be offered it again at once; returns how many offers it had. */
    public long declineFor(Duration time) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        long offers = 0;
        while (System.nanoTime() < end) {
            offers += spare.size();
            declineSpare();
            var event = next();
            if (event.has("offers")) {
                keep(event);
            }
        }
        return offers;
    }

    private void declineSpare() throws IOException {
        if (!spare.isEmpty()) {
            call(
                    "DECLINE",
                    "decline",
                    newMessage("scheduler.Call.Decline")
                            .set("offer_ids", List.copyOf(spare.keySet()))
                            .set(
                                    "filters",
                                    newMessage("Filters")
                                            .set("refuse_seconds", 0.0)
                                            .build())
                            .build());
            spare.clear();
        }
    }

    public FrameworkId id() {
        return new FrameworkId(id.text("value").orElseThrow());
    }

    private static int room(Message offer) {
        double cpus = 0;
        for (var resource : offer.messages("resources")) {
            if (resource.text("name").orElse("").equals("cpus")) {
                cpus += resource.message("scalar")
                        .flatMap(scalar -> scalar.decimal("value"))
                        .orElse(0.0);
            }
        }
        return (int) (cpus / CPUS);
    }

    private void accept(List<Message> offers, int tasks, Optional<Message> executor) throws IOException {
        var infos = new ArrayList<Message>();
        for (int i = 0; i < tasks; i++) {
            infos.add(
                    task("t" + launched++, offers.getFirst().message("agent_id").orElseThrow(), executor));
        }
        call(
                "ACCEPT",
                "accept",
                newMessage("scheduler.Call.Accept")
                        .set(
                                "offer_ids",
                                offers.stream().map(offer -> id(offer, "id")).toList())
                        .set(
                                "filters",
                                newMessage("Filters").set("refuse_seconds", 0.0).build())
                        .set(
                                "operations",
                                List.of(newMessage("Offer.Operation")
                                        .set("type", "LAUNCH")
                                        .set(
                                                "launch",
                                                newMessage("Offer.Operation.Launch")
                                                        .set("task_infos", infos)
                                                        .build())
                                        .build()))
                        .build());
    }

    private static Message task(String taskId, Message agentId, Optional<Message> executor) {
        return newMessage("TaskInfo")
                .set("name", taskId)
                .set("task_id", newMessage("TaskID").set("value", taskId).build())
                .set("agent_id", agentId)
                .set("resources", List.of(scalar("cpus", CPUS), scalar("mem", MEM_MIB)))
                .set(
                        executor.isPresent() ? "executor" : "command",
                        executor.orElseGet(() ->
                                newMessage("CommandInfo").set("value", "true").build()))
                .build();
    }

    public static Message scalar(String name, double value) {
        return newMessage("Resource")
                .set("name", name)
                .set("type", "SCALAR")
                .set("scalar", newMessage("Value.Scalar").set("value", value).build())
                .build();
    }

    private void acknowledge(Message status) throws IOException {
        call(
                "ACKNOWLEDGE",
                "acknowledge",
                newMessage("scheduler.Call.Acknowledge")
                        .set("agent_id", id(status, "agent_id"))
                        .set("task_id", id(status, "task_id"))
                        .set("uuid", status.bytes("uuid").orElseThrow())
                        .build());
    }

    /** Makes so many calls that change nothing on a connection of their own, each after the answer to the one before. */
    public void callOneByOne(int count) throws IOException {
        try (var connection = new HttpConnection(master)) {
            var nothing = newMessage("scheduler.Call.Decline").build();
            for (int i = 0; i < count; i++) {
                connection.post(head, encoded("DECLINE", "decline", nothing));
                connection.flush();
                if (connection.read().status() != 202) {
                    throw new IOException("The master rejected a no-op DECLINE call.");
                }
            }
        }
    }

    private void awaitAnswers() throws IOException {
        calls.flush();
        take(UNANSWERED_MAX);
        room.release(UNANSWERED_MAX);
    }

    private void take(int calls) throws IOException {
        room.acquireUninterruptibly(calls);
        if (broken) {
            throw new IOException("The master rejected a call or closed the connection.");
        }
    }

    @Override
    public void close() throws IOException {
        calls.close();
        http.shutdownNow();
    }
}
