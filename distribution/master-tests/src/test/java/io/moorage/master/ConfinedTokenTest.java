package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a token with a role may do beside a plugin that serves the tenants pink and blue. */
class ConfinedTokenTest {
    private static final String GRANTS = """
{"update_quotas":[{"principals":{"values":["trusted"]},"roles":{"type":"ANY"}}],
 "update_weights":[{"principals":{"values":["trusted"]},"roles":{"type":"ANY"}}]}""";

    @TempDir
    private static Path data;

    private static RunningMaster master;

    private static final class SharedPlugin implements SchedulerFactory {
        @Override
        public SchedulerDescription describe() {
            return new SchedulerDescription(
                            new FrameworkInfo(
                                    "shared",
                                    "",
                                    List.of(new Role("pink/web"), new Role("blue")),
                                    Duration.ofHours(1),
                                    Set.of(FrameworkCapability.MULTI_ROLE),
                                    "",
                                    ""),
                            List.of("/shared"))
                    .withTenancy();
        }

        @Override
        public Scheduler create(Start start) {
            var depth = Metric.gauge("depth", "Depth.", 1);
            var metrics = List.of(
                    Metric.gauge("total", "Total.", 2),
                    depth.withLabel("role", "pink/web"),
                    depth.withLabel("role", "blue"),
                    depth.withLabel("role", "not a role"));
            var task = Shape.of(Resources.of(1, 32, 0), 2);
            var demands = List.of(
                    Demand.of("rose", new Role("pink/web"), task, Instant.EPOCH),
                    Demand.of("navy", new Role("blue"), task, Instant.EPOCH));
            return delivery -> Batch.of(
                    new SchedulerCall.Io(new IoCall.PublishMetrics(metrics)),
                    new SchedulerCall.ReportDemand(demands, List.of(), true));
        }
    }

    @BeforeAll
    static void start() throws IOException {
        master = RunningMaster.start(RunningMaster.config(data, Map.of("shared", new SharedPlugin()))
                .asking(IdentityConfig.asking(Credentials.parse("ops opssecret"), Acls.parse(GRANTS))));
        Await.eventually(
                "the metrics are published",
                () -> Asker.basic(master, "ops")
                        .ask("GET", "/metrics/prometheus", "")
                        .body()
                        .contains("blue"));
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    private static Asker tenant(String principal, String role) {
        var issued = Asker.basic(master, "ops")
                .ask(
                        "POST",
                        "/moorage/v1/tokens",
                        JsonObject.of("principal", principal, "ttlSeconds", 600, "roles", List.of(role))
                                .encode());
        return Asker.bearer(master, new JsonObject(issued.body()).getString("token"));
    }

    private static int status(Asker caller, String request) {
        var parts = request.replace("~", "/moorage/v1/").replace('\'', '"').split(" ", 3);
        return caller.ask(parts[0], parts[1], parts.length == 3 ? parts[2] : "").statusCode();
    }

    @Test
    void shouldRaiseItsShareOnlyWithAGrant() {
        var ann = tenant("ann", "pink");
        var trusted = tenant("trusted", "pink");
        for (var request : List.of(
                "PUT ~quota/pink {'limits':{'cpus':9}}",
                "DELETE ~quota/pink",
                "PUT ~weights/pink {'weight':3}",
                "PUT ~priorities/pink/web {'priority':3}",
                "PUT /weights [{'role':'pink','weight':2.0}]")) {
            assertThat(status(ann, request)).as(request).isEqualTo(403);
            assertThat(status(trusted, request)).as(request).isEqualTo(200);
        }
        assertThat(status(ann, "PUT ~quota/pink/web {'guarantees':{'cpus':1}}")).isEqualTo(403);
        assertThat(status(trusted, "PUT ~weights/blue {'weight':3}")).isEqualTo(403);
    }

    @Test
    void shouldDivideItsShareAmongChildRoles() {
        var ann = tenant("ann", "pink");
        assertThat(status(ann, "PUT ~quota/pink/web {'limits':{'cpus':1}}")).isEqualTo(200);
        assertThat(status(ann, "PUT ~weights/pink/web {'weight':3}")).isEqualTo(200);
    }

    @Test
    void shouldReadOnlyThePluginMetricsOfItsRoles() {
        assertThat(tenant("ann", "pink")
                        .ask("GET", "/metrics/prometheus", "")
                        .body()
                        .lines()
                        .filter(line -> !line.startsWith("#")))
                .containsExactly("moorage_plugin_shared_depth{plugin=\"shared\",role=\"pink/web\"} 1.0");
    }

    @Test
    void shouldExplainASharedFrameworkInItsOwnRoles() {
        var ann = tenant("ann", "pink");
        var path = "/moorage/v1/explain/frameworks/"
                + ann.json("/frameworks")
                        .getJsonArray("frameworks")
                        .getJsonObject(0)
                        .getString("id");

        assertThat(ann.ask("GET", path, "").body()).contains("pink/web").doesNotContain("blue", "navy", "another's");
        assertThat(tenant("bob", "gray").ask("GET", path, "").body())
                .contains("any role of your token")
                .doesNotContain("pink", "blue");
        assertThat(status(ann, "GET " + path + "?role=blue")).isEqualTo(403);
        assertThat(ann.ask("GET", "/moorage/v1/explain/roles/pink", "").body())
                .contains("pink/web")
                .doesNotContain("blue");
        assertThat(status(ann, "GET /moorage/v1/explain/roles/blue")).isEqualTo(403);
    }

    @Test
    void shouldSeeOnlyTheSharesAndDemandOfItsRoles() {
        var ops = Asker.basic(master, "ops");
        var ann = tenant("ann", "pink");
        Await.eventually(
                "the demand is published", () -> ops.json("/moorage/v1/shares").getInteger("waitingInAll") == 2);

        var own = ann.json("/moorage/v1/shares");
        assertThat(own.encode()).contains("rose", "pink/web").doesNotContain("navy", "blue", "preemption");
        assertThat(List.of(own.getInteger("rolesInAll"), own.getInteger("waitingInAll")))
                .containsExactly(2, 1);
        assertThat(own.getJsonArray("roles")
                        .getJsonObject(0)
                        .getJsonObject("demanded")
                        .getDouble("cpus"))
                .isEqualTo(2);
        assertThat(ann.json("/moorage/v1/shares?role=blue").getInteger("rolesInAll"))
                .isZero();
        assertThat(ops.json("/moorage/v1/shares?limit=1").getJsonArray("waiting"))
                .hasSize(1);
        assertThat(ops.ask("GET", "/metrics/prometheus", "").body())
                .contains("moorage_role_demand{resource=\"cpus\",role=\"blue\"} 2");
        for (var query : List.of("limit=501", "limit=-1", "limit=x", "role=a//b")) {
            assertThat(status(ops, "GET ~shares?" + query)).as(query).isEqualTo(400);
        }
    }
}
