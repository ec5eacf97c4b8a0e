package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.CheckStatus;
import io.moorage.api.PluginId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random deployments, controls and drains of one app, whose capacity must stay within its strategy. */
@Tag("simulation")
@Tag("slow")
class CapacityWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");

    private static LongStream seeds() {
        return LongStream.concat(LongStream.rangeClosed(1, Seeds.count(0, 20)), Seeds.fresh(Duration.ofSeconds(10)));
    }

    @Test
    void shouldHoldCapacityOnTheHostsThroughFailoversAndDrains() {
        assertThat(seeds().map(seed -> new World(seed, UnaryOperator.identity()).withFailovers())
                        .sum())
                .isPositive();
    }

    @Test
    void shouldDecideWithinTheLimitsThroughAllFaults() {
        assertThat(seeds().map(seed -> new World(seed, UnaryOperator.identity()).withAllFaults())
                        .sum())
                .isPositive();
    }

    @Test
    void shouldCatchAFrameworkThatIgnoresReadiness() {
        assertCaught(
                "minimum", status -> with(status, status.state(), Optional.of(new CheckStatus.Http(Optional.of(200)))));
    }

    @Test
    void shouldCatchAFrameworkThatDoesNotCountStoppingInstances() {
        assertCaught(
                "maximum",
                status -> status.state() == TaskState.TASK_KILLING
                        ? with(status, TaskState.TASK_KILLED, status.check())
                        : status);
    }

    private static void assertCaught(String limit, UnaryOperator<TaskStatus> bug) {
        assertThatThrownBy(() -> LongStream.rangeClosed(1, 10).forEach(seed -> new World(seed, bug).withFailovers()))
                .hasMessageContaining("violates the " + limit);
    }

    private static TaskStatus with(TaskStatus status, TaskState state, Optional<CheckStatus> check) {
        return new TaskStatus(
                status.taskId(),
                state,
                status.source(),
                status.reason(),
                status.message(),
                status.agentId(),
                status.timestamp(),
                status.uuid(),
                status.healthy(),
                status.exit(),
                status.container(),
                check);
    }

    private static final class World {
        private static final int STEPS = Seeds.count(15, 30);

        private final SimCluster cluster;
        private final SimWorld world;
        private final CapacityWatch watch;
        private final String app;
        private final int count;
        private final int min;
        private final int max;

        World(long seed, UnaryOperator<TaskStatus> bug) {
            cluster = new SimCluster(seed, 3, 3).withFollower().withAgentOperator();
            world = cluster.world();
            count = 1 + world.below(6);
            int health = 1 + world.below(4);
            int over = world.below(5);
            int canaries = world.below(2);
            min = Math.ceilDiv(count * health, 4);
            max = Math.max(count + count * over / 4, min + 1) + canaries;
            app =
                    ("'instances':%d,'cpus':0.1,'mem':16,'maxLaunchDelaySeconds':5,'portDefinitions':[{'name':'http-api'}],"
                                    + "'upgradeStrategy':{'minimumHealthCapacity':%s,'maximumOverCapacity':%s,'canaries':%d,'autoRollback':%b,"
                                    + "'progressDeadlineSeconds':20,'minHealthySeconds':%d,'shutdownDelaySeconds':%d}")
                            .formatted(
                                    count,
                                    health / 4.0,
                                    over / 4.0,
                                    canaries,
                                    world.chance(0.5),
                                    world.below(4),
                                    world.below(3));
            watch = new CapacityWatch(min, max, bug);
            cluster.host(SERVICE, watch).boot();
            converge("run 0");
        }

        /** These faults kill no task, so the limits hold for the processes on the hosts, at all times. */
        int withFailovers() {
            watchHosts();
            for (int step = 0; step < STEPS; step++) {
                act(false);
                pass();
                var agent = cluster.agents().get(world.below(3));
                switch (world.below(10)) {
                    case 0 -> cluster.master().kill();
                    case 1 -> cluster.master().losePower();
                    case 2 -> cluster.master().restartPlugin(SERVICE, Duration.ofSeconds(1));
                    case 3 -> agent.kill();
                    case 4 ->
                        cluster.agentOperator()
                                .orElseThrow()
                                .move(cluster.agents().getFirst().agentId().orElseThrow(), Duration.ofHours(1));
                    case 5 ->
                        cluster.agentOperator()
                                .orElseThrow()
                                .reactivate(
                                        cluster.agents().getFirst().agentId().orElseThrow());
                    default -> {}
                }
                cluster.run(Duration.ofSeconds(2));
                cluster.heal();
            }
            return converge("run last");
        }

        int withAllFaults() {
            var weather = new Weather(cluster);
            weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
            for (int step = 0; step < STEPS; step++) {
                act(true);
                pass();
            }
            weather.calm();
            cluster.runUntil(
                    "all agents are active",
                    Duration.ofMinutes(20),
                    cluster.agentOperator().orElseThrow()::allActive);
            return converge("run last");
        }

        private void pass() {
            cluster.run(world.skewed(Duration.ofMillis(10), Duration.ofSeconds(40)));
        }

        private void watchHosts() {
            var commands = commands();
            if (commands.size() > max) {
                throw world.broken("%s violates the maximum of %d.".formatted(commands, max));
            }
            if (commands.stream().filter(command -> command.startsWith("run")).count() < min) {
                throw world.broken("%s violates the minimum of %d.".formatted(commands, min));
            }
            world.after(Duration.ofMillis(50), this::watchHosts);
        }

        private void act(boolean crashes) {
            switch (world.below(10)) {
                case 0, 1, 2 -> deploy("run " + world.below(3));
                case 3 -> deploy("unready");
                case 4 -> deploy(crashes ? "exit 3 1" : "unready");
                case 5 -> send("POST", world.chance(0.5) ? "/v2/rollback/web" : "/v2/apps/web/restart?force=true", "");
                case 6 -> control("pause");
                case 7 -> control("resume");
                default -> control("promote");
            }
        }

        private int converge(String command) {
            for (int round = 0; round < 200; round++) {
                assertThat(watch.violations)
                        .as("seed %d, %s", world.seed(), app)
                        .isEmpty();
                if (commands().equals(Collections.nCopies(count, command))
                        && send("GET", "/v2/deployments", "").toString().equals("[]")) {
                    return watch.replacements;
                }
                deploy(command);
                control("resume");
                control("promote");
                cluster.run(Duration.ofSeconds(5));
            }
            throw world.broken("The deployment of %s did not complete: %s, %s."
                    .formatted(
                            app,
                            commands(),
                            send("GET", "/v2/apps/web?embed=moorage.explain", "")
                                    .at("/app/moorage.explain")));
        }

        private void deploy(String command) {
            send(
                    "PUT",
                    "/v2/apps/web?force=true",
                    "{'cmd':'%s','readinessChecks':[{'path':'%s','intervalSeconds':2,'timeoutSeconds':1}],%s}"
                            .formatted(command, command.equals("unready") ? "/never" : "/", app));
        }

        private void control(String command) {
            send("GET", "/v2/deployments", "")
                    .findValuesAsText("id")
                    .forEach(id -> send("POST", "/v2/deployments/%s/%s".formatted(id, command), ""));
        }

        private JsonNode send(String method, String path, String body) {
            var response = Http.send(cluster, SERVICE, method, path, body.replace('\'', '"'));
            assertThat(response.status()).as("%s %s", method, path).isNotIn(400, 422, 500);
            return CapacityWatch.json(response.body());
        }

        private List<String> commands() {
            return cluster.agents().stream()
                    .flatMap(agent -> agent.host().running().stream())
                    .map(config -> config.task().command().value())
                    .toList();
        }
    }
}
