package io.moorage.endtoend;

import io.moorage.endtoend.HistoryEvent.Outcome;
import io.moorage.endtoend.HistoryEvent.Read;
import io.moorage.endtoend.HistoryEvent.TaskRead;
import io.moorage.endtoend.HistoryEvent.Write;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes to and reads from every master, and records the results. A key is a role with a weight. */
final class ClientLoad {
    static final List<String> TASK_PATHS = List.of("/moorage/v1/state", "/state", "/v2/tasks");
    private static final String WEIGHTS = "/moorage/v1/weights";
    private static final String ROLE_PREFIX = "key";
    private static final Set<String> ACTIVE = Set.of("STAGING", "STARTING", "RUNNING");

    private final FaultClient client;
    private final History history;
    private final AtomicInteger nextKey = new AtomicInteger();
    // One thread for each loop, so that a blocked write does not hide a stale read.
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3 * FaultNetwork.MASTERS.size());
    private final List<Future<?>> loops = new ArrayList<>();

    ClientLoad(FaultClient client, History history) {
        this.client = client;
        this.history = history;
    }

    void start() {
        for (int master : FaultNetwork.MASTERS) {
            every(1000, () -> write(master));
            every(300, () -> read(master));
            every(700, () -> TASK_PATHS.forEach(path -> readTasks(master, path)));
        }
    }

    private void every(long millis, Runnable request) {
        loops.add(threads.scheduleWithFixedDelay(request, 0, millis, TimeUnit.MILLISECONDS));
    }

    /** Waits for the open requests, and fails if a loop ended early. */
    void stop() {
        threads.close();
        for (var loop : loops) {
            if (loop.state() == Future.State.FAILED) {
                throw new AssertionError("A client failed", loop.exceptionNow());
            }
        }
    }

    boolean write(int master) {
        int key = nextKey.getAndIncrement();
        long start = history.now();
        var response = client.send(master, "PUT", WEIGHTS + "/" + ROLE_PREFIX + key, "{\"weight\": 2}");
        var outcome = switch (response.status() / 100) {
            case 2 -> Outcome.ACKNOWLEDGED;
            case 4 -> Outcome.REJECTED;
            default -> Outcome.UNKNOWN;
        };
        history.add(new Write(master, start, history.now(), key, outcome));
        return response.ok();
    }

    boolean read(int master) {
        long start = history.now();
        var response = client.get(master, WEIGHTS);
        response.ifPresent(json -> {
            var keys = new BitSet();
            json.findValuesAsText("role")
                    .forEach(role -> keys.set(Integer.parseInt(role.substring(ROLE_PREFIX.length()))));
            history.add(new Read(master, start, history.now(), keys));
        });
        return response.isPresent();
    }

    boolean readTasks(int master, String path) {
        long start = history.now();
        var response = client.get(master, path);
        response.ifPresent(json -> {
            var active = new HashSet<String>();
            for (var tasks : json.findValues("tasks")) {
                for (var task : tasks) {
                    if (ACTIVE.contains(task.path("state").asText().replace("TASK_", ""))) {
                        active.add(task.path("id").asText().intern());
                    }
                }
            }
            history.add(new TaskRead(master, path, start, Set.copyOf(active)));
        });
        return response.isPresent();
    }
}
