package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskUsage;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToMaster;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An agent with 4 CPUs. A service requests 3, of which 2.5 are reclaimed. A revocable task holds 2, a second one was
 * evicted, and their framework holds offers of the remaining free and reclaimed resources.
 */
class ReclaimReportsTest {
    private static final String API = "/moorage/v1/";
    private static final Resources SERVICE = Resources.of(3, 512, 0);
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private static RunningMaster master;
    private static Asker ops;
    private static volatile FakeAgent agent;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        var web = launching("web", Map.of("service", SERVICE), true);
        var batch = launching(
                        "batch",
                        Map.of(
                                "kept",
                                Resources.of(2, 64, 0).asRevocable(),
                                "victim",
                                Resources.of(1.5, 64, 0).asRevocable()),
                        false)
                .able(FrameworkCapability.REVOCABLE_RESOURCES)
                .onTerms(OfferTerms.NONE.with(OfferTerms.Revocable.IDLE));
        master = RunningMaster.start(RunningMaster.config(data, Map.of("web", web, "batch", batch))
                .withLimits(patientLimits())
                .asking(IdentityConfig.asking(Credentials.parse("ops opssecret"), Acls.parse("{}"))));
        ops = Asker.basic(master, "ops");
        ops.ask("PUT", API + "quota/batch", "{\"limits\":{\"cpus\":10}}");
        agent = FakeAgent.current(master.port(), "host", Resources.of(4, 1024, 0));
        web.awaitUpdate("service", TaskState.TASK_RUNNING);
        agent.say(new ToMaster.ReclaimReport(
                new ReclaimEstimate(SERVICE, Resources.of(2.5, 0, 0), Optional.empty(), List.of(), false)));
        batch.awaitUpdates(TaskState.TASK_RUNNING, "kept", "victim");
        agent.say(
                new ToMaster.UsageReport(Duration.ofMinutes(2), List.of(usage("service", 0.25), usage("kept", 1.75))));
        for (int i = 0; i < 2; i++) { // Agents repeat a status until it is acknowledged.
            agent.update(
                    new TaskId("victim"),
                    TaskState.TASK_KILLED,
                    Optional.of(StatusReason.CONTAINER_PREEMPTED),
                    "Memory is short.");
        }
        batch.awaitUpdate("victim", TaskState.TASK_KILLED);
        Await.eventually(
                "the rest is offered",
                DEADLINE,
                () -> json(ops, "/metrics/snapshot")
                                        .path("master/cpus_revocable_used")
                                        .asDouble()
                                == 2
                        && json(ops, "/slaves")
                                        .at("/slaves/0/offered_resources/cpus_revocable")
                                        .asDouble()
                                == 1.5
                        && json(ops, API + "summary").at("/offered/cpus").asDouble() > 0);
    }

    @AfterAll
    static void stop() {
        agent.close();
        master.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /moorage/v1/state                              | /agents/0/used/cpus                       | 3
            /moorage/v1/state                              | /agents/0/offered/cpus                    | 1
            /moorage/v1/state                              | /agents/0/reclaim/reclaimed/cpus          | 2.5
            /moorage/v1/agents                             | /agents/0/reclaim/revocableInUse/cpus     | 2
            /moorage/v1/summary                            | /allocated/cpus                           | 3
            /moorage/v1/summary                            | /offered/cpus                             | 1
            /moorage/v1/summary                            | /reclaimed/cpus                           | 2.5
            /moorage/v1/summary                            | /revocableInUse/cpus                      | 2
            /moorage/v1/lists/agents                       | /items/0/allocated/cpus                   | 3
            /moorage/v1/lists/roles?role=batch             | /items/0/share                            | 0
            /moorage/v1/lists/roles?role=batch             | /items/0/revocableInUse/cpus              | 2
            /moorage/v1/lists/frameworks?q=batch           | /items/0/share                            | 0
            /moorage/v1/lists/frameworks?q=batch           | /items/0/offered/cpus                     | 1
            /moorage/v1/lists/tasks?q=kept                 | /items/0/resources/cpus                   | 2
            /moorage/v1/quota/batch                        | /consumed/cpus                            | 1
            /moorage/v1/quota/batch                        | /revocableInUse/cpus                      | 2
            /moorage/v1/usage/top?task=kept                | /items/0/allocated/cpus                   | 2
            /moorage/v1/usage/top?by=agent                 | /items/0/allocated/cpus                   | 3
            /moorage/v1/usage/top?by=agent                 | /items/0/evictions                        | 1
            /moorage/v1/usage/top?by=agent                 | /totals/reclaimed/cpus                    | 2.5
            /moorage/v1/usage/top?by=role                  | /totals/used/cpus                         | 2
            /moorage/v1/usage/top?by=role                  | /totals/usedByRevocable/cpus              | 1.75
            /moorage/v1/usage/top?by=role&role=web         | /totals/evictions                         | 0
            /moorage/v1/usage/evictions                    | /total                                    | 1
            /slaves                                        | /slaves/0/resources/cpus                  | 4
            /slaves                                        | /slaves/0/resources/cpus_revocable        | 2.5
            /slaves                                        | /slaves/0/used_resources/cpus             | 3
            /metrics/snapshot                              | /master~1cpus_percent                     | 0.75
            /metrics/snapshot                              | /master~1cpus_revocable_percent           | 0.8
            /metrics/snapshot                              | /master~1mem_revocable_percent            | 1
            /metrics/snapshot | /allocator~1mesos~1resources~1cpus~1offered_or_allocated               | 4
            """)
    void shouldKeepRevocableResourcesOutOfTheTotals(String path, String pointer, double expected) {
        assertThat(json(ops, path).requiredAt(pointer).asDouble()).isEqualTo(expected);
    }

    @Test
    void shouldShowAFrameworksRevocableResourcesApart() {
        var own = named(json(ops, API + "state").path("frameworks"), "batch");
        var mesos = named(json(ops, "/frameworks").path("frameworks"), "batch");

        assertThat(own.path("used")).isEmpty();
        assertThat(own.at("/revocableInUse/cpus").asDouble()).isEqualTo(2);
        assertThat(mesos.requiredAt("/used_resources/cpus").asDouble()).isZero();
        assertThat(mesos.at("/used_resources/cpus_revocable").asDouble()).isEqualTo(2);
        assertThat(json(ops, API + "lists/tasks?sort=id").findValuesAsText("revocable"))
                .containsExactly("true", "false", "true");
    }

    @Test
    void shouldPublishMetrics() {
        assertThat(ops.ask("GET", "/metrics/prometheus", "").body())
                .contains(
                        "moorage_cluster_allocated{resource=\"cpus\"} 3.0",
                        "moorage_cluster_reclaimed{resource=\"cpus\"} 2.5",
                        "moorage_cluster_revocable{resource=\"cpus\"} 2.0",
                        "moorage_cluster_used{resource=\"cpus\",revocable=\"false\"} 0.25",
                        "moorage_role_used{resource=\"cpus\",revocable=\"true\",role=\"batch\"} 1.75",
                        "moorage_role_revocable{resource=\"cpus\",role=\"batch\"} 2.0",
                        "moorage_cluster_evictions_total 1.0",
                        "moorage_agents_reclaiming 1.0")
                .containsPattern("moorage_role_evictions_total\\{.*hostname=\"host\",role=\"batch\"} 1.0")
                .doesNotContainPattern("moorage_(role|framework)_allocated.*\"batch\"");
    }

    @Test
    void shouldShowEvictionsOnlyToTheirRole() {
        assertThat(json(tenant("batch"), API + "usage/evictions")
                        .at("/items/0/cause")
                        .asText())
                .isEqualTo("Memory is short.");
        var web = tenant("web");
        assertThat(json(web, API + "usage/evictions").required("items")).isEmpty();
        assertThat(json(web, API + "usage/top?by=role").toString())
                .contains("\"web\"")
                .doesNotContain("batch");
    }

    /** The offers must stay outstanding until the last test has run. */
    private static MasterConfig.Limits patientLimits() {
        var usual = RunningMaster.LIMITS;
        var patience = Duration.ofMinutes(10);
        return new MasterConfig.Limits(
                new EngineConfig(patience, patience),
                MasterConfig.Limits.DEFAULT.agentLinks(),
                patience,
                usual.answerTimeout(),
                usual.commitTimeout(),
                usual.eventTurnsMax(),
                usual.eventChangesMax(),
                usual.ring());
    }

    private static Asker tenant(String role) {
        var issued = ops.ask(
                "POST",
                API + "tokens",
                "{\"principal\":\"ann\",\"roles\":[\"%s\"],\"ttlSeconds\":600}".formatted(role));
        return Asker.bearer(master, new JsonObject(issued.body()).getString("token"));
    }

    /** Launches the tasks once they fit, and declines offers until then. Afterwards it holds its offers or wants none. */
    private static TestFramework launching(String name, Map<String, Resources> tasks, boolean suppress) {
        var launched = new AtomicBoolean();
        return new TestFramework(name).in(new Role(name)).answering(delivery -> switch (delivery.event()) {
            case SchedulerEvent.Update update -> TestFramework.acknowledge(update);
            case SchedulerEvent.Offers offers
            when !launched.get() -> {
                var ids = offers.offers().stream().map(offer -> offer.id()).toList();
                var offered = Resources.sum(
                        offers.offers().stream().map(offer -> offer.resources()).toList());
                var filters = new Filters(Duration.ofMillis(50));
                // The revocable tasks wait for the service, so that they need the estimate.
                if (!offered.contains(Resources.sum(tasks.values())) || (!suppress && !agentRunsService())) {
                    yield Batch.of(new SchedulerCall.Decline(ids, filters));
                }
                launched.set(true);
                var agentId = offers.offers().getFirst().agentId();
                var launch = new SchedulerCall.Launch(tasks.entrySet().stream()
                        .map(task -> TestFramework.task(task.getKey(), agentId, task.getValue(), "true"))
                        .toList());
                var accept = new SchedulerCall.Accept(ids, List.of(launch), filters);
                yield suppress ? Batch.of(accept, new SchedulerCall.Suppress(Set.of())) : Batch.of(accept);
            }
            default -> Batch.NOTHING;
        });
    }

    private static boolean agentRunsService() {
        return agent != null && agent.running.containsKey("service");
    }

    private static TaskUsage usage(String task, double cpus) {
        return new TaskUsage(new TaskKey(agent.owners.get(task), new TaskId(task)), cpus, 1 << 20);
    }

    private static JsonNode named(JsonNode rows, String name) {
        return rows.valueStream()
                .filter(row -> row.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode json(Asker who, String path) {
        try {
            return new ObjectMapper().readTree(who.ask("GET", path, "").body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
