package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights that a master reports are those that it enforces. */
class RightsRouteTest {
    private static final String RIGHTS = "/moorage/v1/access/rights";

    /** Each right, with a request that needs it. */
    private static final Map<String, String> REQUESTS = Map.of(
            "cluster.deactivateAgents", "POST agents/none/deactivate",
            "cluster.reactivateAgents", "POST agents/none/reactivate",
            "cluster.drainAgents", "POST agents/none/drain {}",
            "cluster.markAgentsGone", "POST agents/none/gone",
            "cluster.manageRules", "GET rules",
            "cluster.viewAgentUsage", "GET usage/series?agent=none",
            "task.readFiles", "GET tasks/$FRAMEWORK/red-task/files",
            "task.exec", "POST tasks/$FRAMEWORK/red-task/exec {\"command\":[\"true\"]}",
            "task.signal", "POST tasks/$FRAMEWORK/red-task/signal {\"signal\":\"HUP\"}");

    private static final Map<String, String> ROLE_REQUESTS = Map.of(
            "role.setLimits", "PUT quota/$ROLE {\"limits\":{\"cpus\":9}}",
            "role.setGuarantees", "PUT quota/$ROLE {\"guarantees\":{\"cpus\":0.$NEW}}",
            "role.setWeight", "PUT weights/$ROLE {\"weight\":3}",
            "role.setPriority", "PUT priorities/$ROLE {\"priority\":3}");

    @TempDir
    private Path data;

    private int lastGuarantee = 100;

    @Test
    void shouldReportExactlyWhatIsAuthorized() throws IOException {
        try (var tenants = new TwoTenants(data)) {
            // given
            var viewer = token(tenants.ops, "\"readOnly\":true");
            var team = token(tenants.ops, "\"roles\":[\"red\"]");

            // then
            for (var who : List.of(tenants.ops, tenants.red, tenants.blue, tenants.clerk, viewer, team)) {
                assertEnforced(who, REQUESTS, tenants.redId, "red");
                assertEnforced(who, ROLE_REQUESTS, tenants.redId, "red");
                assertEnforced(who, ROLE_REQUESTS, tenants.redId, "red/child");
            }
            assertThat(tenants.ops.json(RIGHTS).getMap()).containsEntry("operator", true);
            assertThat(tenants.ops.json(RIGHTS).getJsonObject("plugins")).isEmpty();
            assertThat(tenants.red.json(RIGHTS).getMap()).containsEntry("operator", false);
            assertThat(tenants.red.json(RIGHTS).encode())
                    .contains("\"viewRoles\":true,\"configureRoles\":false,\"readFiles\":true")
                    .doesNotContain("board");
            assertThat(viewer.json(RIGHTS).encode())
                    .contains("\"principal\":\"ann\",\"roles\":[],\"readOnly\":true,\"operator\":false")
                    .contains("\"plugins\":{\"changeKinds\":[],\"use\":[],\"manage\":[]}");
            assertThat(team.json(RIGHTS).encode()).contains("\"roles\":[\"red\"]", "\"configureRoles\":true");
            assertThat(team.ask("GET", RIGHTS + "?task=t", "").statusCode()).isEqualTo(400);
            assertThat(team.ask("GET", RIGHTS + "?role=a/../b", "").statusCode())
                    .isEqualTo(400);

            // Last, because a teardown succeeds only once.
            for (var who : List.of(tenants.red, viewer, team)) {
                assertEnforced(who, Map.of("framework.tearDown", "DELETE frameworks/$FRAMEWORK"), tenants.redId, "red");
            }
        }
    }

    @Test
    void shouldIdentifyTheCallerWhereOnlyChangesAreAuthenticated() throws IOException {
        // given
        var credentials = Credentials.parse("ops opssecret");
        var identity = new IdentityConfig(
                false, true, false, credentials, Acls.NONE, Optional.empty(), LaunchPolicy.NONE, List.of());
        try (var master =
                RunningMaster.start(RunningMaster.config(data, Map.of()).asking(identity))) {

            // then
            assertThat(Asker.nobody(master).json(RIGHTS).getMap())
                    .containsEntry("signInToChange", true)
                    .containsEntry("operator", false)
                    .doesNotContainKey("principal");
            assertThat(Asker.basic(master, "ops").json(RIGHTS).getMap())
                    .containsEntry("signInToChange", false)
                    .containsEntry("operator", true)
                    .containsEntry("principal", "ops");
            assertThat(Asker.basic(master, "ops", "typo").ask("GET", RIGHTS, "").statusCode())
                    .isEqualTo(401);
        }
    }

    private static Asker token(Asker issuer, String fields) {
        var created = issuer.ask(
                "POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"ttlSeconds\":600,%s}".formatted(fields));
        return Asker.bearer(issuer.master(), new JsonObject(created.body()).getString("token"));
    }

    private void assertEnforced(Asker who, Map<String, String> requests, String framework, String role) {
        var rights = who.json("%s?role=%s&framework=%s&task=red-task".formatted(RIGHTS, role, framework));
        requests.forEach((right, request) -> {
            var names = right.split("\\.", 2);
            var words = request.replace("$FRAMEWORK", framework)
                    .replace("$ROLE", role)
                    // Everybody who may set a limit may repeat the stored guarantee.
                    .replace("$NEW", String.valueOf(request.contains("$NEW") ? ++lastGuarantee : 0))
                    .split(" ", 3);
            var response = who.ask(words[0], "/moorage/v1/" + words[1], words.length > 2 ? words[2] : "");
            assertThat(rights.getJsonObject(names[0]).getBoolean(names[1]))
                    .as("%s in %s, but %s gets %d %s", right, rights, request, response.statusCode(), response.body())
                    .isEqualTo(response.statusCode() != 403);
        });
    }
}
