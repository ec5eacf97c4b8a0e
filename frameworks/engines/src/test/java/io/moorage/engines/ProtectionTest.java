package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.SecretReference;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.PortProtection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtectionTest {
    private static final Requester RED = Requester.of(List.of(new Role("red")), LaunchPolicy.NONE);
    private static final Requester ADMINISTRATOR =
            new Requester(Optional.of("admin"), List.of(), LaunchPolicy.NONE, UserAcl.ANY.confiningDefaultRole(true));
    private static final String DIRECT_HINT = "'hints': {'Direct': 'client {{HEAD_IP}}'}";

    private final EngineHost engine = new EngineHost();

    @Test
    void shouldDemandTheFirewallForTheNewClustersOfConfinedRoles() {
        engine.host.actAs(RED);
        engine.start("");
        engine.host.restart();
        engine.scale(3, "");
        engine.converge();

        assertProtected(true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""             | false
            'user': 'root' | false
            'user': 'ann'  | true
            """)
    void shouldCloseTheAdministratorsClusterAndAskForTheFirewallWhereItCanWork(String fields, boolean asks) {
        engine.start(fields);
        engine.host.restart();
        engine.scale(3, "");
        engine.converge();

        assertThat(engine.field("/protected")).isEqualTo("true");
        assertThat(engine.env("worker-2")).containsEntry("ENGINE_CLOSED", "true");
        assertThat(engine.env("worker-2").containsKey("MOORAGE_PROTECT_PORTS")).isEqualTo(asks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'components': {'head': {'volume': 8}}"})
    void shouldGiveTheDefaultRoleItsUserAndTheFirewallOnAClusterWithTls(String fields) {
        engine.host.actAs(ADMINISTRATOR);
        engine.start(fields);
        var tasks = List.copyOf(engine.host.live());

        engine.start(fields);

        assertThat(engine.host.live()).isNotEmpty().isEqualTo(tasks).allSatisfy(task -> {
            assertThat(task.info().command().user()).contains(RoleUser.DEFAULT);
            assertThat(task.info().command().environment()).containsKeys("ENGINE_CLOSED", "MOORAGE_PROTECT_PORTS");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"'user': 'ann'", "'user': 'ann', 'protected': true"})
    void shouldWaitForAnAgentThatCanCloseItsPorts(String fields) {
        engine.host.allowHeldOffers();
        var agents = engine.host.agentIds();
        agents.forEach(id -> engine.host.setMissingRuntimes(id, RuntimeStatus.PORT_FILTER, RuntimeStatus.CLOSED_PORTS));

        engine.start(fields);
        assertThat(engine.host.live()).isEmpty();
        assertThat(engine.host.get(EngineHost.PATH + "/c").toString()).contains("no working firewall plugin");

        engine.host.setMissingRuntimes(agents.getLast());
        engine.converge();
        assertThat(engine.host.tasksOn(agents.getLast())).hasSize(3);
    }

    @Test
    void shouldNotAskForAFirewallThatALoopbackAgentLacks() {
        engine.host.agentIds().forEach(id -> engine.host.setMissingRuntimes(id, RuntimeStatus.PORT_FILTER));

        engine.start("'user': 'ann'");

        assertThat(engine.env("head-0")).containsKey("ENGINE_CLOSED").doesNotContainKey("MOORAGE_PROTECT_PORTS");
    }

    @Test
    void shouldKeepTheUserOfAClusterThatRanBeforeTls() {
        engine.start("");
        var tasks = List.copyOf(engine.host.live());

        engine.host.actAs(ADMINISTRATOR);
        engine.start("");

        assertThat(engine.host.live()).isEqualTo(tasks);
    }

    @Test
    void shouldKeepAnOpenClusterRunningUntilAChangeRestartsAllOfIt() {
        engine.start("'protected': false");
        var head = engine.task("head-0");

        var response = engine.submit("'components': {'worker': {'mem': 64}}");
        engine.converge();
        assertThat(response.body().toUtf8()).contains("stays open to the network", "moor rm c");
        assertThat(engine.task("head-0")).isEqualTo(head);
        assertProtected(false);

        engine.start("'mem': 48");
        assertThat(engine.field("/protected")).isEqualTo("true");
        assertThat(engine.host.live())
                .isNotEmpty()
                .allMatch(task -> task.info().command().environment().containsKey("ENGINE_CLOSED"));
    }

    @Test
    void shouldNameTheWaysOutIfNothingClosesThePorts() {
        engine.submit("");
        engine.host.settle(2);

        engine.exit(engine.task("head-0"), 76);

        assertThat(engine.field("/state")).isEqualTo("FAILED");
        assertThat(engine.field("/message")).contains("moor plugin install firewall", "'user'", "'protected' to false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IP=10.0.0.1                                                        |       | 0
            IP=10.0.0.1 ENGINE_CLOSED=true                                     |       | 76
            IP=10.0.0.1 ENGINE_CLOSED=true                                     | false | 76
            IP=10.0.0.1 ENGINE_CLOSED=true                                     | true  | 0
            IP=10.0.0.1 ENGINE_CLOSED=true ENGINE_AUTHENTICATES=true           |       | 0
            IP=127.0.0.1 ENGINE_CLOSED=true MOORAGE_PROTECT_PORTS=true         |       | 0
            IP=10.0.0.1 ENGINE_CLOSED=true MOORAGE_PROTECT_PORTS=true          |       | 76
            IP=10.0.0.1 ENGINE_CLOSED=true MOORAGE_PORTS_PROTECTED=true        | false | 0
            IP=127.0.0.1 MOORAGE_PROTECT_PORTS=true                            | true  | 75
            """)
    void shouldStartTheEngineOnlyIfSomethingClosesItsPorts(
            String variables, @Nullable String authenticates, int refusal, @TempDir Path sandbox) throws Exception {
        var hooks = Files.createDirectory(sandbox.resolve(".engine"));
        try (var script = Objects.requireNonNull(getClass().getResourceAsStream("template/supervisor.sh"))) {
            Files.copy(script, hooks.resolve("supervisor"));
        }
        Files.writeString(hooks.resolve("command"), "touch started");
        if (authenticates != null) {
            Files.writeString(hooks.resolve("authenticates"), authenticates);
        }

        int code = new ProcessBuilder(
                        "sh", "-c", "exec env -i PATH=$PATH %s sh .engine/supervisor".formatted(variables))
                .directory(sandbox.toFile())
                .start()
                .waitFor();

        assertThat(Files.exists(sandbox.resolve("started"))).isEqualTo(refusal == 0);
        // The supervisor reports the exit of an engine with 1.
        assertThat(code).isEqualTo(refusal == 0 ? 1 : refusal);
    }

    @ParameterizedTest
    @CsvSource({"ray, head, ray.token", "dask, scheduler, dask.secret"})
    void shouldGiveTheTasksAGeneratedSecret(String template, String head, String file) {
        engine.put("'template': '%s', 'mem': '64MiB'".formatted(template));
        engine.converge();

        assertThat(List.of(engine.task(head + "-0"), engine.task("worker-0")))
                .allSatisfy(task -> assertThat(task.info().secretFiles())
                        .containsEntry(file, new SecretReference("generated/c/" + file, Optional.empty())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheStoredChoiceUntilADefinitionChangesIt(boolean protect) {
        engine.host.actAs(RED);
        engine.start("'protected': " + protect);
        var tasks = engine.host.live();

        engine.start("");
        assertThat(engine.host.live()).isEqualTo(tasks);
        assertProtected(protect);

        engine.start("'protected': " + !protect);
        assertThat(engine.host.live()).hasSameSizeAs(tasks).doesNotContainAnyElementsOf(tasks);
        assertProtected(!protect);
    }

    @Test
    void shouldReadAClusterOfRelease02AsOpen() {
        var record = """
                {"v": 1, "fields": {"id": "c", "role": "red", "users": {"a": "ann"}, "phase": "ACTIVE",
                 "template": {"components": {"a": {"command": "serve"}}}, "definition": {}}}""";

        assertThat(new Clusters(Map.of("cluster/c", Blob.utf8(record)), false)
                        .find("c")
                        .map(cluster -> PortProtection.of(cluster).isOpen()))
                .contains(true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'protected': true",
                "'protected': true, 'user': 'root'",
                "'protected': true, 'user': '0:5'",
                "'protected': true, 'components': {'head': {'user': 'ann'}}",
                "'protected': true, 'user': 'ann', 'components': {'head': {'user': 'bob'}}",
                "'protected': true, 'user': 'ann', 'env': {'MOORAGE_PROTECT_PORTS': 'false'}",
                "'protected': true, 'user': 'ann', 'env': {'MOORAGE_PORTS_PROTECTED': 'true'}",
                "'protected': 'yes', 'user': 'ann'",
                "'user': 'ann', 'components': {'head': {'protected': true}}"
            })
    void shouldRejectProtectionThatCannotHold(String fields) {
        var response = engine.submit(fields);

        assertThat(response.status()).isBetween(400, 422);
        assertThat(response.body().toUtf8()).contains("protected");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALLOW': '10.1.0.0/33",
                "ALLOW': '10.1.0.1,",
                "EXTRA_PORTS': '30001-30000",
                "EXTRA_PORTS': '70000",
                "OPEN_PORTS': '8000 8001"
            })
    void shouldKeepAClusterRunningIfAChangedListIsInvalid(String variable) {
        engine.host.actAs(RED);
        engine.start(
                "'env': {'MOORAGE_PROTECT_ALLOW': '10.1.0.0/16, 10.2.0.7', 'MOORAGE_PROTECT_EXTRA_PORTS': '23000-23999,25000'}");
        var running = List.copyOf(engine.host.live());

        var response = engine.submit("'env': {'MOORAGE_PROTECT_%s'}".formatted(variable));

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("must list up to 32");
        assertThat(engine.host.live()).isNotEmpty().isEqualTo(running);
    }

    @Test
    void shouldFailOnAnAgentThatDoesNotConfirmTheProtection() {
        engine.submit("'protected': true, 'user': 'ann'");
        engine.host.settle(2);

        engine.exit(engine.task("head-0"), 75);

        assertThat(engine.field("/state")).isEqualTo("FAILED");
        assertThat(engine.field("/message")).contains("moor plugin install firewall");
    }

    @Test
    void shouldSuggestADirectConnectionOnlyIfANetworkIsAllowed() {
        engine.host.actAs(RED);
        engine.start(DIRECT_HINT);
        assertThat(hints()).containsExactly("Submit");

        engine.start(DIRECT_HINT + ", 'env': {'MOORAGE_PROTECT_ALLOW': '10.1.0.0/16'}");
        assertThat(hints()).containsExactly("Direct", "Submit");
    }

    private List<String> hints() {
        return engine.host.get(EngineHost.PATH + "/c").path("hints").findValuesAsText("title");
    }

    private void assertProtected(boolean protect) {
        assertThat(engine.field("/protected")).isEqualTo(Boolean.toString(protect));
        assertThat(engine.host.live())
                .isNotEmpty()
                .allMatch(task -> task.info().command().environment().containsKey("MOORAGE_PROTECT_PORTS") == protect);
    }
}
