package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.link.Capabilities;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bundled schedulers on the production engines, with two agents of 4 CPUs. */
final class SharedPool {
    static final PluginId SERVICE = new PluginId("service");
    static final String GREEDY = "greedy";

    final SimCluster cluster;

    /**
     * Gives each agent the attribute {@code rack}, a scalar with the agent's number.
     *
     * @param greedy whether to add a framework that reports no demand and never suppresses offers
     */
    SharedPool(boolean greedy) {
        cluster = new SimCluster(1, 0)
                .host(SERVICE, new ServiceSchedulerFactory())
                .host(CronWatch.CRON, new CronSchedulerFactory())
                .host(BatchWatch.BATCH, new BatchSchedulerFactory());
        if (greedy) {
            cluster.keepRunning(GREEDY, new Role(GREEDY), "run", Duration.ofDays(7));
        }
        var resources = Resources.of(4, 4096, 4096).with(Resources.PORTS, Value.Ranges.of(31_000, 31_099));
        for (int i = 0; i < 2; i++) {
            var attributes = new TreeMap<String, Value>(Map.of("rack", Value.Scalar.of(i)));
            cluster.addAgent(
                    new AgentInfo(
                            "host" + i,
                            "10.0.0." + i,
                            5051,
                            resources,
                            attributes,
                            "sim",
                            Optional.empty(),
                            Capabilities.AGENT),
                    SimHost::asCommandSays);
        }
        cluster.boot();
        run(3);
    }

    void app(String id, String fields) {
        send(SERVICE, "PUT", "/v2/apps/" + id, "{'cmd':'run','mem':32,'role':'web',%s}".formatted(fields));
    }

    void job(String id, String fields) {
        send(BatchWatch.BATCH, "POST", "/moorage/v1/batch", "{'id':'%s','mem':32,%s}".formatted(id, fields));
    }

    String send(PluginId plugin, String method, String path, String body) {
        var response = Http.send(cluster, plugin, method, path, body.replace('\'', '"'));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 204);
        return response.body().toUtf8();
    }

    void limit(String role, int cpus) {
        cluster.master().setQuotas(Map.of(new Role(role), new Quota(new TreeMap<>(), cpus(cpus))));
    }

    /** Lets the role {@code web} preempt the tasks of another role for its guarantee. */
    void preemptForWeb(String victim, int cpus) {
        cluster.master().setPriorities(Map.of(new Role(victim), Optional.of(new RolePriority(-1, true))));
        cluster.master().setQuotas(Map.of(new Role("web"), new Quota(cpus(cpus), new TreeMap<>())));
    }

    private static SortedMap<String, Value.Scalar> cpus(int amount) {
        return new TreeMap<>(Map.of(Resources.CPUS, Value.Scalar.of(amount)));
    }

    /** Fills the free CPUs with tasks of half a CPU, and leaves more of them waiting. */
    void fill(int tasks) {
        cluster.want(GREEDY, 100);
        await(GREEDY, tasks, 60);
    }

    void crash(String name) {
        for (var agent : cluster.agents()) {
            agent.host().running().stream()
                    .filter(config -> config.task().name().equals(name))
                    .forEach(config -> agent.host().end(config.containerId(), new ExitStatus.Exited(1)));
        }
    }

    /** Returns the IDs of the running tasks with this name. */
    List<String> tasks(String name) {
        return cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream())
                .filter(config -> config.task().name().equals(name))
                .map(config -> config.task().taskId().value())
                .toList();
    }

    void await(String name, int tasks, int seconds) {
        cluster.runUntil(
                "%d tasks of '%s' run".formatted(tasks, name),
                Duration.ofSeconds(seconds),
                () -> tasks(name).size() == tasks);
    }

    void run(int seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }
}
