package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FetchUri;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskStep;
import io.moorage.api.Value;
import io.moorage.api.tenancy.HostAccess;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.codec.text.InvalidTextException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LaunchPolicyTest {
    private static final Role RED = new Role("red");
    private static final CommandInfo TRUE = CommandInfo.shell("true", Map.of());
    private static final TaskInfo PLAIN =
            TaskInfo.process(new TaskId("t"), "", new AgentId("a"), Resources.of(1, 1, 0), TRUE);

    private static Requester tenant(String rules) {
        return Requester.of(
                List.of(RED),
                LaunchPolicyReader.read("{\"roles\":{\"red\":{%s}}}".formatted(rules.replace('\'', '"'))));
    }

    private static String check(String rules, TaskInfo task) {
        var caller = tenant(rules);
        return caller.violation(RED, caller.withDefaultUser(RED, task)).orElse("");
    }

    private static TaskInfo running(CommandInfo command) {
        return PLAIN.toBuilder().command(command).build();
    }

    private static TaskInfo fetching(String uri) {
        return running(TRUE.fetching(List.of(FetchUri.of(uri))));
    }

    private static TaskInfo inside(ContainerInfo container) {
        return PLAIN.toBuilder().container(Optional.of(container)).build();
    }

    private static TaskInfo mounting(String path, boolean readOnly) {
        return inside(
                ContainerInfo.process(List.of(new ContainerInfo.Volume(path, "data", readOnly)), List.of(), List.of()));
    }

    private static TaskInfo docker(String key, String value, boolean privileged) {
        return inside(new ContainerInfo(
                "image",
                ContainerInfo.Network.HOST,
                List.of(),
                List.of(),
                List.of(new ContainerInfo.Parameter(key, value)),
                false,
                privileged));
    }

    @Test
    void shouldReadTheGrantsOfTheHostAndRejectThoseThatCannotMatch() {
        var policy = LaunchPolicyReader.read("""
                {"default": {"local_urls": ["http://localhost:8081/files"], "link_local": ["169.254.7.7", "fe80::7"],
                 "registry_logins": ["docker.io/acme"]}}""");

        assertThat(policy.fallback().orElseThrow().hostGrants())
                .isEqualTo(new HostGrants(
                        List.of("http://localhost:8081/files"),
                        List.of("169.254.7.7", "fe80::7"),
                        List.of("docker.io/acme")));
        Map.of("local_urls", "http://files.test", "link_local", "10.0.0.1", "registry_logins", "acme/app")
                .forEach((rule, value) -> assertThatThrownBy(() ->
                                LaunchPolicyReader.read("{\"default\": {\"%s\": [\"%s\"]}}".formatted(rule, value)))
                        .hasMessageContaining("'%s' must be a list of".formatted(rule)));
    }

    @Test
    void shouldReadWhoMayConnectToMetricsPorts() {
        var form = "{\"protect_services\": {\"monitoring_roles\": [\"%s\"], \"monitoring_addresses\": [\"%s\"]}}";

        var read = LaunchPolicyReader.read(form.formatted("watch", "10.0.0.1"))
                .serviceProtection()
                .orElseThrow();

        assertThat(read.monitoringRoles()).containsExactly(new Role("watch"));
        assertThat(read.monitoringAddresses()).containsExactly("10.0.0.1");
        assertThatThrownBy(() -> LaunchPolicyReader.read(form.formatted("*", "10.0.0.1")))
                .hasMessageContaining("'monitoring_roles' must list");
        assertThatThrownBy(() -> LaunchPolicyReader.read(form.formatted("watch", "10.0.0.1; drop")))
                .hasMessageContaining("'monitoring_addresses' must list");
    }

    @Test
    void shouldPassOnlyNetworksAndTopLevelRolesToTheFirewall() {
        var form = "{\"protect_services\": {\"ingress_roles\": [\"%s\"], \"ingress_addresses\": [\"%s\"]}}";
        assertThat(LaunchPolicyReader.read("{}").serviceProtection()).isEmpty();
        for (var role : List.of("red/edge", "*", "stateful")) {
            assertThatThrownBy(() -> LaunchPolicyReader.read(form.formatted(role, "10.0.0.1")))
                    .hasMessageContaining("'ingress_roles' must list");
        }
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 200; i++) {
            var text = new StringBuilder("10.1.0.0/16")
                    .insert(random.nextInt(12), "12 ,./;{}$#a".charAt(random.nextInt(12)))
                    .toString();
            try {
                var read = LaunchPolicyReader.read(form.formatted("edge", text));
                assertThat(read.serviceProtection().orElseThrow().ingressAddresses())
                        .singleElement()
                        .matches(network -> network.matches("(\\d+\\.){3}\\d+/\\d\\d"));
                accepted++;
            } catch (InvalidTextException e) {
                assertThat(e).hasMessageContaining("'ingress_addresses' must list");
            }
        }
        assertThat(accepted).isBetween(1, 199);
    }

    private static void assertNeeds(String rule, String grant, TaskInfo task) {
        assertThat(check("", task)).contains("rule '%s'".formatted(rule));
        assertThat(check("'%s':%s".formatted(rule, grant), task)).isEmpty();
    }

    @Test
    void shouldRejectEachPrivilegeUntilItIsGranted() {
        var root = TRUE.as(Optional.of("root"));
        assertNeeds("users", "['root']", running(root));
        assertNeeds(
                "users",
                "['root']",
                PLAIN.toBuilder()
                        .executor(Optional.of(ExecutorInfo.process(new ExecutorId("e"), Resources.NONE, root)))
                        .build());
        for (var user : List.of("root", "0", "00:5", "+0", ":5")) {
            assertNeeds("users", "['root']", docker("user", user, false));
        }
        assertNeeds("privileged", "true", docker("init", "true", true));
        assertNeeds("docker_parameters", "['ulimit']", docker("ulimit", "nofile=9", false));
        assertNeeds("docker_parameters", "['mount']", docker("mount", "src=v,dst=/d,volume-opt=device=/etc", false));
        var steps = TaskSettings.NONE.withSteps(List.of(new TaskStep("checkout", new TreeMap<>())));
        assertNeeds("steps", "['checkout']", PLAIN.toBuilder().settings(steps).build());
        var runtime = TaskSettings.NONE.withRuntime(Optional.of("vm"));
        assertNeeds("runtimes", "['vm']", PLAIN.toBuilder().settings(runtime).build());
        assertNeeds("host_paths", "['/srv']", mounting("/srv", false));
        assertNeeds("file_uris", "['/srv']", fetching("file:///srv/a.tgz"));
        assertNeeds(
                "networks",
                "['*']",
                inside(ContainerInfo.process(List.of(), List.of(NamedNetwork.of("net")), List.of())));
    }

    @Test
    void shouldLimitDevicesOnlyIfTheyAreListed() {
        var task = PLAIN.with(PLAIN.resources().with("gpus", Value.Scalar.of(1)));
        assertThat(check("", task)).isEmpty();
        assertThat(check("'devices':[]", task)).contains("rule 'devices'", "gpus");
    }

    @Test
    void shouldNotStretchAGrantToOtherPaths() {
        assertThat(check("'read_only_host_paths':['/srv']", mounting("/srv", true)))
                .isEmpty();
        assertThat(check("'read_only_host_paths':['/srv']", mounting("/srv", false)))
                .contains("host_paths");
        assertThat(check("'host_paths':['/srv']", mounting("/srv/link", true))).contains("host_paths");
        for (var uri : List.of("/srv/../x", "file:///srv/%2e%2e/x", "/srv2/x", " FILE:/x")) {
            assertThat(check("'file_uris':['/srv']", fetching(uri))).as(uri).contains("file_uris");
        }
    }

    @Test
    void shouldKeepHadoopUrisWithinTheirOwnGrant() {
        assertNeeds("hadoop_uris", "['hdfs://nn/apps']", fetching("hdfs://nn/apps/a.tgz"));
        assertNeeds("hadoop_uris", "['hdfs://']", fetching("hdfs:///a.tgz"));
        assertNeeds("hadoop_uris", "['*']", fetching("s3a://bucket/a.tgz"));
        assertThat(check("'file_uris':['*']", fetching(" HDFS://nn/a"))).contains("hadoop_uris");
        for (var path : List.of("2/a", "/../a", "/..", "/%2e%2e/a", "/{..,b}/a", "/.?/a", "/.\\./a")) {
            assertThat(check("'hadoop_uris':['hdfs://nn/apps']", fetching("hdfs://nn/apps" + path)))
                    .as(path)
                    .contains("hadoop_uris");
        }
        for (var uri : List.of("har://file-localhost/a.har/b", "viewfs:///a", "local:///a", "file:///a", "/a")) {
            assertThat(check("'hadoop_uris':['*']", fetching(uri))).as(uri).contains("_uris");
        }
        for (var grant : List.of("/apps", "file:///apps", "hdfs://nn/*")) {
            assertThatThrownBy(() -> tenant("'hadoop_uris':['%s']".formatted(grant)))
                    .hasMessageContaining("hdfs://HOST/apps");
        }
    }

    @Test
    void shouldNotDeriveAUserFromARoleThatTheTenantChose() {
        var child = new Role("red/any");
        assertThat(tenant("").defaultUser(child)).contains("2070075044:2070075044");
        assertThat(tenant("").violation(child, running(TRUE.as(Optional.of(RoleUser.of(child))))))
                .isPresent();
        assertThat(tenant("'default_user':'web'").defaultUser(child)).contains("web");
    }

    @Test
    void shouldCarryRunTasksAndTheRootFlagToPlugins() {
        var acls = Acls.parse("""
        {"permissive": false,
         "run_tasks": [{"principals": {"values": ["ann"]}, "users": {"values": ["web", "root"]}}]}""").submittingRoot(false);
        var ann = new Requester(Optional.of("ann"), List.of(), LaunchPolicy.NONE, acls.users(Caller.of("ann"), false));
        assertThat(ann.violation(RED, running(TRUE.as(Optional.of("web"))))).isEmpty();
        assertThat(ann.violation(RED, running(TRUE.as(Optional.of("db")))).orElseThrow())
                .contains("run_tasks");
        assertThat(ann.violation(RED, PLAIN).orElseThrow()).contains("--no-root-submissions");
    }

    @Test
    void shouldRejectEveryMisspelledKeyAndWrongType() {
        var random = new Random(1);
        for (var rule : new TreeMap<>(LaunchRules.LISTS).keySet()) {
            var typo = new StringBuilder(rule).deleteCharAt(random.nextInt(rule.length()));
            assertThatThrownBy(() -> tenant("'%s':[]".formatted(typo))).hasMessageContaining("unknown key '" + typo);
            for (var value : List.of("null", "'x'", "[1]", "['']", "{}")) {
                assertThatThrownBy(() -> tenant("'%s':%s".formatted(rule, value)))
                        .hasMessageContaining("must be a list");
            }
        }
    }

    @Test
    void shouldLeaveTheTasksOfAnUnrestrictedRoleAsTheFirstReleaseDid() {
        var caller = tenant("'unrestricted':true");
        for (var task : List.of(
                PLAIN, running(TRUE.as(Optional.of("root"))), mounting("/srv", false), docker("label", "a", true))) {
            assertThat(caller.withDefaultUser(RED, task)).isEqualTo(task);
            assertThat(caller.violation(RED, task)).isEmpty();
            assertThat(caller.violation(new Role("blue"), task)).isPresent();
        }
        assertThatThrownBy(() -> tenant("'unrestricted':true,'exec':false")).hasMessageContaining("exec");
    }

    @Test
    void shouldKeepTheDigestsThatTheRegistryStores() {
        assertThat(HostAccess.of(RED, mounting("/srv", false)))
                .containsExactly("3912cd23-bb52-3534-8198-43db209cc6be", "a9fa29dd-d54f-3bca-9731-43f7fda23082");
    }
}
