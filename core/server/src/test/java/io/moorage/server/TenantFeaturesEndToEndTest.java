package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Configuration files, signals, {@code everyAgent}, stored workflows and ingress routes of two tenants. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TenantFeaturesEndToEndTest {
    /** Both tenants have this app, with their role in place of ROLE. Each lists the addresses of both. */
    private static final String APP = """
            POST /v2/apps {'id':'ROLE-web','everyAgent':true,'cpus':0.01,'mem':32,'disk':1,'ports':[0],
            'cmd':'exec sh serve','secrets':{'pw':{'source':'pw'}},
            'labels':{'HAPROXY_0_VHOST':'ROLE.test','HAPROXY_0_PATH':'/api','MOORAGE_0_TLS_SECRET':'ROLE-tls'},
            'files':{'password':'{{secret pw}}','peers':'{{range /pink-web}}pink {{end}}{{range /blue-web}}blue {{end}}',
            'serve':'hup() { echo hup; }; trap hup HUP; echo $PWD; while :; do sleep 1 & wait; done'}}""";

    private static LocalCluster up;
    private static TokenHolder pink;
    private static TokenHolder blue;

    @BeforeAll
    static void start() throws Exception {
        up = new LocalCluster("marathon-like", "batch");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        var policy = "{roles: {pink: {proxy_hosts: ['*.test']}, blue: {proxy_hosts: ['*.test']}}}";
        up.start(
                "--authenticate",
                "--launch-policy",
                Files.writeString(up.home().resolve("policy.json"), policy).toString());
        TokenHolder.create(up, "cleanup --admin --save");
        blue = tenant("blue");
        pink = tenant("pink");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    private static TokenHolder tenant(String role) throws Exception {
        var tenant = TokenHolder.create(up, role + " --role " + role);
        for (var name : List.of("pw", role + "-tls")) {
            assertThat(tenant.send("PUT /moorage/v1/secrets/%s?role=%2$s {'value':'of-%2$s'}".formatted(name, role)))
                    .startsWith("20");
        }
        assertThat(tenant.send(APP.replace("ROLE", role))).startsWith("201");
        up.await(role + " starts", () -> file(tenant, role, "stdout").contains("/runs/"));
        return tenant;
    }

    private static String file(TokenHolder user, String role, String path) {
        return user.moor("files", role + "-web", path).output();
    }

    @Test
    void shouldFillFilesOnlyWithTheTenantsOwnSecretsAndAddresses() throws Exception {
        // Blue's service is older, so the agent has its address when it has pink's.
        up.await("pink's address", () -> file(pink, "pink", "peers").contains("pink"));

        assertThat(file(pink, "pink", "peers")).doesNotContain("blue");
        assertThat(file(blue, "blue", "peers")).contains("blue").doesNotContain("pink");
        assertThat(pink.moor("exec", "pink-web", "--", "cat", "password").output())
                .isEqualTo("of-pink");
        for (var path : List.of("../x", up.home() + "/x")) {
            assertThat(pink.send("POST /v2/apps {'id':'x','cmd':'true','files':{'%s':'x'}}".formatted(path)))
                    .startsWith("422")
                    .contains("/files");
        }
    }

    @Test
    void shouldReadNoFileOfTheOtherTenantByNameOrThroughALink() throws Exception {
        var sandbox = Path.of(file(blue, "blue", "stdout").lines().findFirst().orElseThrow());
        assertThat(sandbox.resolve("serve")).content().contains("trap");
        assertThat(pink.moor("exec", "pink-web", "--", "ln", "-s", sandbox.toString(), "link")
                        .exitCode())
                .isZero();

        for (var result :
                List.of(pink.moor("files", "blue-web", "serve"), pink.moor("files", "pink-web", "link/serve"))) {
            assertThat(result.exitCode()).as("%s", result).isNotZero();
            assertThat(result.output()).isEmpty();
        }
    }

    @Test
    void shouldSignalOnlyTheTenantsOwnTasks() throws Exception {
        var task = blue.json("/tasks").at("/tasks/0");
        var id = task.path("id").asText();
        assertThat(id).startsWith("blue-web");

        for (var target : List.of("blue-web", id)) {
            assertThat(pink.moor("signal", target, "KILL").exitCode()).isNotZero();
        }
        assertThat(pink.send("POST /moorage/v1/tasks/%s/%s/signal {'signal':'KILL'}"
                        .formatted(task.path("framework_id").asText(), id)))
                .startsWith("403");

        assertThat(blue.moor("signal", id, "HUP").exitCode()).isZero();
        up.await(
                "the same task handles its owner's signal",
                () -> blue.moor("files", id, "stdout").output().contains("hup"));
        assertThat(file(pink, "pink", "stdout")).contains("/runs/").doesNotContain("hup");
    }

    @Test
    void shouldRunAnAppOnEveryAgentInTheTenantsRoleAndUnderItsPolicy() throws Exception {
        assertThat(pink.json("/tasks").findValuesAsText("role")).containsOnly("pink");
        assertThat(pink.moor("exec", "pink-web", "--", "id", "-u").output().strip())
                .isEqualTo(String.valueOf(
                        RoleUser.id(RoleUser.of(new Role("pink"))).orElseThrow()));
        for (var field : List.of(
                "'role':'blue'",
                "'acceptedResourceRoles':['blue']",
                "'user':'root'",
                "'container':{'type':'MESOS','volumes':[{'hostPath':'/var/log','containerPath':'x','mode':'RO'}]}")) {
            assertThat(pink.send("POST /v2/apps {'id':'x','cmd':'true','everyAgent':true,%s}".formatted(field)))
                    .as(field)
                    .startsWith("403");
        }
        assertThat(pink.send("PATCH /v2/apps/blue-web {'everyAgent':false}")).startsWith("404");
    }

    @Test
    void shouldKeepAStoredWorkflowAndItsRunsFromTheOtherTenant() throws Exception {
        var stored = "/moorage/v1/batch/_stored/blue-flow";
        var workflow =
                " {'id':'blue-flow','parameters':[],'steps':[{'name':'a','command':'true','cpus':999,'mem':32}]}";
        assertThat(blue.send("PUT " + stored + workflow)).startsWith("201");
        assertThat(blue.send("POST " + stored + "/runs")).startsWith("201");

        for (var request : List.of("GET " + stored, "DELETE " + stored, "POST " + stored + "/runs")) {
            assertThat(pink.send(request)).as(request).startsWith("404");
        }
        assertThat(pink.send("PUT " + stored + workflow)).startsWith("409");
        for (var list : List.of("GET /moorage/v1/batch/_stored", "GET /moorage/v1/batch")) {
            assertThat(blue.send(list)).contains("blue-flow");
            assertThat(pink.send(list)).startsWith("200").doesNotContain("blue");
        }
    }

    @Test
    void shouldKeepRoutesAndCertificatesFromTheOtherTenant() throws Exception {
        for (var host : List.of("blue.test", "own.test, BLUE.test")) {
            var labels = "'labels':{'HAPROXY_0_VHOST':'%s','HAPROXY_0_PATH':'/api/login'}".formatted(host);
            assertThat(pink.send("POST /v2/apps {'id':'a','cmd':'true','ports':[0],%s}".formatted(labels)))
                    .startsWith("409")
                    .doesNotContain("blue-web");
            assertThat(pink.send("PATCH /v2/apps/pink-web?force=true {%s}".formatted(labels)))
                    .startsWith("409");
        }
        assertThat(pink.send("GET /moorage/v1/certificates"))
                .contains("pink.test")
                .doesNotContain("blue");
        assertThat(pink.send("POST /moorage/v1/certificates/key?host=blue.test"))
                .startsWith("404");
        assertThat(pink.send("GET /v2/discovery/apps/blue-web")).startsWith("404");
        assertThat(blue.send("GET /v2/discovery/apps/blue-web")).contains("blue.test");
    }
}
