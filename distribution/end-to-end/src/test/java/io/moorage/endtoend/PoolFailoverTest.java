package io.moorage.endtoend;

import static io.moorage.endtoend.Outages.AWAIT_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import io.moorage.testing.JsonClient;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three real masters rent from two unreliable {@link FileCloud}s, whose machines run no agent. Each leader fails during a call to a
 * cloud. Every fifth is killed; the others are paused until they have been replaced, and then resume their calls.
 */
@Tag("gate")
@Tag("python")
@Tag("faults")
class PoolFailoverTest {
    private static final int FAILOVERS = Boolean.getBoolean("moorage.test.full") ? 50 : 5;
    private static final int TASKS = 2;
    private static final String POOLS = "/moorage/v1/workloads/pool";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private FileCloud cheap;
    private FileCloud dear;

    @AfterEach
    void stop() {
        masters.values().forEach(MoorProcess::killHard);
    }

    @Test
    @Timeout(3600)
    void shouldUseTheOtherCloudWhenOneIsSoldOutAndLeakNoMachineInFailovers() throws Exception {
        cheap = new FileCloud(directory.resolve("cheap"));
        dear = new FileCloud(directory.resolve("dear"));
        startMasters();
        var leader = awaitLeader("");
        cheap.set("sold-out", true);
        define(leader, "cheap", cheap, 1);
        define(leader, "dear", dear, 2);
        api(leader)
                .post(
                        "/moorage/v1/batch",
                        "{\"id\": \"work\", \"command\": \"true\", \"cpus\": 1, \"array\": %d}".formatted(TASKS));
        AWAIT_LONG.until("the other cloud serves", () -> dear.running().size() == TASKS);
        assertThat(cheap.calls()).contains("create");
        Fault.CLOUD_SOLD_OUT.record();
        assertThat(cheap.running()).isEmpty();

        cheap.set("unreliable", true);
        dear.set("unreliable", true);
        for (int failover = 1; failover <= FAILOVERS; failover++) {
            cheap.set("sold-out", failover % 4 == 0);
            provokeCall();
            leader = failOver(leader, failover % 5 == 0);
            System.out.printf("Failover %d: %s%n", failover, running());
        }

        var last = api(leader);
        AWAIT_LONG.until(
                "the pools know every machine",
                () -> last.require("/moorage/v1/pools/machines")
                        .findValuesAsText("id")
                        .containsAll(running()));
        AWAIT_LONG.until("only the machines for the work run", () -> running().size() == TASKS);
        last.delete("/moorage/v1/batch/work");
        last.delete(POOLS + "/cheap");
        last.delete(POOLS + "/dear");
        AWAIT_LONG.until(
                "the pools are gone",
                () -> last.require(POOLS).path("workloads").isEmpty());

        assertThat(running()).isEmpty();
        assertThat(cheap.ended()).isNotEmpty();
        assertThat(calls()).contains("lost");
        Fault.CLOUD_REPLY_LOST.record();
        System.out.printf(
                "%d and %d machines were rented and returned; %d replies were lost.%n",
                cheap.ended().size(), dear.ended().size(), Collections.frequency(calls(), "lost"));
    }

    private void startMasters() throws IOException {
        var addresses = Stream.generate(() -> "127.0.0.1:" + Ports.freeForMaster())
                .limit(3)
                .toList();
        for (var address : addresses) {
            var home = Files.createDirectories(directory.resolve("master" + masters.size()));
            masters.put(
                    address,
                    new MoorProcess(
                            home,
                            AuthorShell.LAUNCHER.resolve("plugins"),
                            "master",
                            "master",
                            "--http",
                            address,
                            "--masters",
                            String.join(",", addresses),
                            "--data",
                            home + "/data"));
        }
    }

    private void define(String leader, String id, FileCloud cloud, int price) {
        api(leader).post(POOLS, """
                {"id": "%s", "provider": "command", "settings": %s, "max": 20, "joinTimeoutSeconds": 3600,
                 "types": [{"name": "one", "resources": {"cpus": 1, "mem": 1024, "disk": 1024}, "pricePerHour": %d}]}""".formatted(id, cloud.settings(), price));
    }

    /** Takes a machine back, and returns when a call to delete or replace a machine has begun. */
    private void provokeCall() throws IOException {
        long before = changes();
        var victim = running().stream().findFirst();
        if (victim.isPresent()) {
            cheap.set("notices/" + victim.get(), true);
            dear.set("notices/" + victim.get(), true);
        }
        AWAIT_LONG.until("a cloud is called", () -> changes() > before);
    }

    private String failOver(String leader, boolean kill) throws Exception {
        var process = masters.get(leader);
        if (kill) {
            process.killHard();
        } else {
            process.signal("STOP");
        }
        var next = awaitLeader(leader);
        if (kill) {
            process.startAgain();
        } else {
            process.signal("CONT");
        }
        AWAIT_LONG
                .retryingOn(JsonClient.UnreachableException.class, AssertionError.class)
                .until("the old leader follows", () -> api(leader).has("/moorage/v1/ready") && !leads(leader));
        return next;
    }

    private String awaitLeader(String except) {
        return AWAIT_LONG.untilPresent(
                "a master leads",
                () -> masters.keySet().stream()
                        .filter(address -> !address.equals(except) && leads(address))
                        .findFirst());
    }

    private static boolean leads(String address) {
        try {
            return Optional.of(api(address).get("/moorage/v1/ready"))
                    .filter(ready -> !ready.isEmpty() && !ready.has("leader"))
                    .isPresent();
        } catch (JsonClient.UnreachableException starting) {
            return false;
        }
    }

    private static JsonClient api(String address) {
        return new JsonClient("http://" + address);
    }

    private long changes() throws IOException {
        return calls().stream().filter(call -> !call.equals("lost")).count();
    }

    private List<String> calls() throws IOException {
        return Stream.concat(cheap.calls().stream(), dear.calls().stream()).toList();
    }

    private List<String> running() throws IOException {
        var all = new ArrayList<>(dear.running());
        all.addAll(cheap.running());
        return all;
    }
}
