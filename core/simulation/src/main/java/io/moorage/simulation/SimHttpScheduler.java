package io.moorage.simulation;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A framework of Mesos' kind that keeps some tasks running over the scheduler API. It remembers its id and its tasks, subscribes
 * again when its stream ends, and reconciles then. Every message goes through its bytes.
 */
final class SimHttpScheduler {
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final Schema SCHEMA = Schema.mesosV1();
    private static final Duration HEARTBEATS_MISSED = Duration.ofSeconds(75);
    /** Offers of the size of its tasks. */
    private static final String SLICES =
            ",\"labels\":{\"labels\":[{\"key\":\"moorage.offers.slice\",\"value\":\"cpus:0.5\"},"
                    + "{\"key\":\"moorage.offers.slices\",\"value\":\"4\"}]}";

    private static final String CHECK = ",\"check\":{\"type\":\"TCP\",\"tcp\":{\"port\":80},\"interval_seconds\":20}";

    private static final Duration RECONCILE_EVERY = Duration.ofSeconds(30);

    /** As in Mesos, only this finds the tasks of an agent that returns while the framework is disconnected. */
    private static final Duration RECONCILE_ALL_EVERY = Duration.ofMinutes(15);

    private final SimWorld world;
    private final SimMasters masters;
    private final String name;
    private final Encoding encoding;
    private final String labels;
    private final Set<String> tasks = new TreeSet<>();
    private Optional<String> frameworkId = Optional.empty();
    private Optional<Incarnation> stream = Optional.empty();
    private String streamId = "";
    private boolean welcome;
    private boolean gone;
    private boolean holdsOffers;
    private Optional<Duration> maxCompletionTime = Optional.empty();
    private String check = "";
    private int wanted;
    private long made;
    private long streams;

    SimHttpScheduler(SimWorld world, SimMasters masters, String name, Encoding encoding) {
        this.world = world;
        this.masters = masters;
        this.name = name;
        this.encoding = encoding;
        labels = world.below(3) == 0 ? SLICES : "";
    }

    String name() {
        return name;
    }

    Set<String> tasks() {
        return tasks;
    }

    int wanted() {
        return wanted;
    }

    String streamId() {
        return streamId;
    }

    Optional<FrameworkId> frameworkId() {
        return frameworkId.map(FrameworkId::new);
    }

    /** Says over one of its streams, old or new, that a task is to end. */
    void killOver(String stream, String task) {
        var call = message(
                "{\"framework_id\":{\"value\":\"%s\"},\"type\":\"KILL\",\"kill\":{\"task_id\":{\"value\":\"%s\"}}}"
                        .formatted(frameworkId.orElseThrow(), task));
        masters.current().call(through(call, "scheduler.Call"), stream);
    }

    boolean subscribed() {
        return welcome;
    }

    void want(int count) {
        wanted = count;
        balance();
        call("REVIVE", "");
    }

    /** Tasks that it launches from now on have a check. */
    void check() {
        check = CHECK;
    }

    /** Tasks that it launches from now on may run for so long. */
    void limit(Optional<Duration> max) {
        maxCompletionTime = max;
    }

    /** Leaves all further offers unanswered. */
    void holdOffers() {
        holdsOffers = true;
    }

    /** Tries until a master takes it. */
    void subscribe() {
        long mine = ++streams;
        var id = frameworkId
                .map(known -> ",\"framework_id\":{\"value\":\"%s\"}".formatted(known))
                .orElse("");
        var inner = frameworkId
                .map(known -> ",\"id\":{\"value\":\"%s\"}".formatted(known))
                .orElse("");
        var call = message(
                "{\"type\":\"SUBSCRIBE\"%s,\"subscribe\":{\"framework_info\":{\"user\":\"root\",\"name\":\"%s\",\"roles\":[\"http\"],\"failover_timeout\":604800,\"capabilities\":[{\"type\":\"MULTI_ROLE\"},{\"type\":\"PARTITION_AWARE\"},{\"type\":\"TASK_KILLING_STATE\"}]%s}}}"
                        .formatted(id, name, inner + labels));
        streamId = "%s-%d".formatted(name, mine);
        welcome = false;
        stream = masters.current().subscribe(this, call, streamId);
        // A stream on which nothing came is given up; so is an attempt that no master took.
        var patience = stream.isPresent() ? HEARTBEATS_MISSED : Duration.ofSeconds(1);
        world.after(patience, () -> {
            if (mine == streams && !welcome) {
                breakStream();
            }
        });
        world.after(RECONCILE_EVERY, () -> reconcile(mine));
        world.after(RECONCILE_ALL_EVERY, () -> reconcileAll(mine));
    }

    /** Its connection breaks for good. */
    void leave() {
        breakStream();
        gone = true;
    }

    /** Its connection breaks, and it comes back soon. The master hears of it later, if at all before. */
    void breakStream() {
        var broken = stream;
        stream = Optional.empty();
        welcome = false;
        streams++;
        broken.ifPresent(incarnation -> world.after(
                world.skewed(Duration.ofMillis(1), Duration.ofSeconds(60)),
                () -> masters.current().streamEnded(incarnation)));
        world.after(world.skewed(Duration.ofMillis(10), Duration.ofSeconds(20)), this::subscribeIfNeeded);
    }

    private void subscribeIfNeeded() {
        if (stream.isEmpty() && !gone) {
            subscribe();
        }
    }

    /** The master closed the stream. */
    void closed(Incarnation incarnation) {
        if (stream.equals(Optional.of(incarnation))) {
            breakStream();
        }
    }

    /** A record of the stream. */
    void hear(Incarnation incarnation, Message event) {
        if (!stream.equals(Optional.of(incarnation))) {
            return;
        }
        var heard = through(event, "scheduler.Event");
        var type = heard.text("type").orElse("");
        world.reach("wire event " + type);
        switch (type) {
            case "SUBSCRIBED" -> {
                welcome = true;
                frameworkId = Optional.of(value(member(heard, "subscribed"), "framework_id"));
                world.trace("%s: subscribed as %s", name, frameworkId.get());
                call("REVIVE", "");
                call("RECONCILE", ",\"reconcile\":{}");
                reconcileNamed();
            }
            case "OFFERS" -> {
                if (!holdsOffers) {
                    member(heard, "offers").messages("offers").forEach(this::offer);
                }
            }
            case "UPDATE" -> update(member(heard, "update").message("status").orElseThrow());
            case "ERROR" -> {
                var sentence = member(heard, "error").text("message").orElse("");
                world.trace("%s: error: %s", name, sentence);
                if (sentence.equals("Framework has been removed") || sentence.contains("torn down")) {
                    frameworkId = Optional.empty();
                    tasks.clear();
                }
            }
            default -> {}
        }
    }

    private void reconcile(long mine) {
        if (mine == streams && stream.isPresent()) {
            reconcileNamed();
            world.after(RECONCILE_EVERY, () -> reconcile(mine));
        }
    }

    private void reconcileAll(long mine) {
        if (mine == streams && stream.isPresent()) {
            call("RECONCILE", ",\"reconcile\":{}");
            world.after(RECONCILE_ALL_EVERY, () -> reconcileAll(mine));
        }
    }

    private void reconcileNamed() {
        var named = tasks.stream()
                .map(task -> "{\"task_id\":{\"value\":\"%s\"}}".formatted(task))
                .toList();
        if (!named.isEmpty()) {
            call("RECONCILE", ",\"reconcile\":{\"tasks\":[%s]}".formatted(String.join(",", named)));
        }
    }

    private void offer(Message offer) {
        var launched = new ArrayList<String>();
        if (tasks.size() < wanted && fits(offer)) {
            var task = "%s.%d".formatted(name, ++made);
            tasks.add(task);
            launched.add(
                    "{\"name\":\"%s\",\"task_id\":{\"value\":\"%s\"},\"agent_id\":{\"value\":\"%s\"},\"command\":{\"value\":\"run\"},\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":0.5}}]%s}"
                            .formatted(name, task, value(offer, "agent_id"), limit() + check));
        }
        call(
                "ACCEPT",
                ",\"accept\":{\"offer_ids\":[{\"value\":\"%s\"}],\"operations\":[{\"type\":\"LAUNCH\",\"launch\":{\"task_infos\":[%s]}}],\"filters\":{\"refuse_seconds\":%s}}"
                        .formatted(value(offer, "id"), String.join(",", launched), tasks.size() < wanted ? 1 : 60));
    }

    private String limit() {
        return maxCompletionTime
                .map(max -> ",\"max_completion_time\":{\"nanoseconds\":%d}".formatted(max.toNanos()))
                .orElse("");
    }

    private static boolean fits(Message offer) {
        return offer.messages("resources").stream()
                .filter(resource -> resource.text("name").orElse("").equals("cpus"))
                .filter(resource -> resource.messages("reservations").isEmpty()
                        && resource.text("role").orElse("*").equals("*"))
                .anyMatch(resource -> resource.message("scalar")
                                .flatMap(scalar -> scalar.decimal("value"))
                                .orElse(0.0)
                        >= 0.5);
    }

    private void update(Message status) {
        var task = value(status, "task_id");
        var state = status.text("state").orElse("");
        world.trace("%s: task %s is %s", name, task, state);
        world.reach("wire status " + state);
        if (status.text("reason").filter("REASON_RECONCILIATION"::equals).isEmpty()) {
            var uuid = status.bytes("uuid").map(bytes -> Base64.getEncoder().encodeToString(bytes.toBytes()));
            masters.ends()
                    .brokenBy(new TaskId(task), TaskState.valueOf(state), uuid)
                    .ifPresent(sentence -> {
                        throw world.broken(sentence);
                    });
        }
        if (status.text("reason")
                .filter("REASON_TASK_CHECK_STATUS_UPDATED"::equals)
                .isPresent()) {
            world.reach("check told: "
                    + member(status, "check_status").message("tcp").orElseThrow());
        }
        boolean over = !Set.of("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")
                .contains(state);
        if (over) {
            tasks.remove(task);
        } else if (!tasks.contains(task)) {
            kill(task);
        }
        status.bytes("uuid")
                .ifPresent(uuid -> call(
                        "ACKNOWLEDGE",
                        ",\"acknowledge\":{\"agent_id\":{\"value\":\"%s\"},\"task_id\":{\"value\":\"%s\"},\"uuid\":\"%s\"}"
                                .formatted(
                                        value(status, "agent_id"),
                                        task,
                                        Base64.getEncoder().encodeToString(uuid.toBytes()))));
        balance();
        if (over && tasks.size() < wanted) {
            call("REVIVE", "");
        }
    }

    /** What is too much ends; asked again at each update, for an answer is no end. */
    private void balance() {
        List.copyOf(tasks).stream().skip(wanted).forEach(this::kill);
    }

    private void kill(String task) {
        call("KILL", ",\"kill\":{\"task_id\":{\"value\":\"%s\"}}".formatted(task));
    }

    private void call(String type, String more) {
        if (stream.isEmpty() || frameworkId.isEmpty() || !welcome) {
            return;
        }
        var call = message(
                "{\"framework_id\":{\"value\":\"%s\"},\"type\":\"%s\"%s}".formatted(frameworkId.get(), type, more));
        world.reach("wire call " + type);
        masters.current().call(through(call, "scheduler.Call"), streamId);
    }

    private Message message(String json) {
        return decode(Encoding.JSON, json.getBytes(StandardCharsets.UTF_8), "scheduler.Call");
    }

    private Message through(Message message, String schema) {
        return decode(encoding, CODEC.encode(encoding, message), schema);
    }

    private Message decode(Encoding from, byte[] bytes, String schema) {
        try {
            return CODEC.decode(from, bytes, SCHEMA.message(schema));
        } catch (WireException e) {
            throw world.broken("A message of the scheduler API failed an encoding round trip: " + e.getMessage());
        }
    }

    private static Message member(Message event, String name) {
        return event.message(name).orElseThrow();
    }

    private static String value(Message message, String field) {
        return message.message(field).orElseThrow().text("value").orElseThrow();
    }
}
