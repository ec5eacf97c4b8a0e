package io.moorage.plugin.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value.Ranges;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.Preparation;
import io.moorage.testkit.agent.IsolatorContract;
import io.moorage.testkit.agent.TaskRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugin with a fake nft. {@code ProtectedPortsTest} gives its rules to the kernel. */
class FirewallTest extends IsolatorContract {
    private static final Map<String, String> PROTECT = Map.of(Protection.REQUEST, "true");
    private static final String GUARD = "tcp dport { 31000 } tcp ackseq != 1000 drop";

    private final AtomicLong nanos = new AtomicLong();
    private volatile String kernel = "";
    private volatile boolean broken;

    @Override
    protected Isolator create() {
        return new FirewallIsolator(this::nft, nanos::get, Path.of("/proc"));
    }

    private String nft(List<String> prefix, String script) throws IOException {
        if (broken) {
            throw new IOException("nft is missing");
        }
        if (!script.startsWith("list")) {
            kernel = script;
        }
        return kernel;
    }

    @Test
    void shouldGuardATaskFromBeforeItsStartUntilItsCleanupAcrossARestart() {
        var task = task(1000, 31_000, PROTECT);
        var first = start();
        assertThat(first.prepare(task)).isEqualTo(task.unchanged().withVariable("MOORAGE_PORTS_PROTECTED", "true"));
        first.close();
        assertThat(kernel).contains(GUARD);

        kernel = "";
        var second = start(task.config());
        assertThat(kernel).contains(GUARD);

        second.cleanup(task.config().containerId());
        assertThat(kernel).doesNotContain("drop");
        second.close();
        assertThat(kernel).contains("delete table");
    }

    @ParameterizedTest
    @CsvSource({"1900000001, true", "1000, false"})
    void shouldGuardATeamsFixedPortsAlsoAfterARestart(int uid, boolean guarded) {
        var task = task(uid, 31_000, Map.of(Protection.REQUEST, "true", Protection.OPEN_PORTS, "8000"));
        var rules = new FakeRules();
        rules.enabled = false;
        var first = (PortFilter) start();
        first.follow(rules);
        var confirmed = task.unchanged().withVariable("MOORAGE_PORTS_PROTECTED", "true");
        assertThat(first.prepare(task))
                .isEqualTo(guarded ? confirmed.withVariable("MOORAGE_FIXED_PORTS_PROTECTED", "true") : confirmed);
        assertThat(kernel.contains("tcp sport { 1-7999, 8001-65535 }")).isEqualTo(guarded);
        var before = kernel;
        first.close();

        kernel = "";
        start(task.config());

        assertThat(kernel).isEqualTo(before);
    }

    @Test
    void shouldKeepATeamFromLinkLocalAddressesAlsoAfterARestart() {
        var task = task(1000, 31_000, Map.of());
        var rules = new FakeRules();
        rules.linkLocal = Optional.of(List.of("169.254.7.8", "1; flush ruleset"));
        var first = (PortFilter) start();
        first.follow(rules);
        first.prepare(task);
        assertThat(kernel)
                .contains("link_local meta skuid 1000 reject", "skuid 1000 ip daddr 169.254.7.8 accept")
                .doesNotContain("flush ruleset");
        var before = kernel;
        first.close();

        kernel = "";
        var second = start(task.config());
        assertThat(kernel).isEqualTo(before);

        second.cleanup(task.config().containerId());
        assertThat(kernel).doesNotContain("link_local");
    }

    @Test
    void shouldRestoreDeletedRulesOrElseKillOnlyProtectedTasks() {
        var firewall = start();
        var guarded = task(1000, 31_000, PROTECT);
        var plain = task(1000, 31_001, Map.of());
        firewall.prepare(guarded);
        firewall.prepare(plain);

        kernel = "";
        nanos.addAndGet(HostTable.CHECK_NANOS);
        assertThat(firewall.watch(guarded.config().containerId())).isEmpty();
        assertThat(kernel).contains(GUARD);

        broken = true;
        nanos.addAndGet(HostTable.CHECK_NANOS);
        assertThat(firewall.watch(guarded.config().containerId())).isEmpty();
        broken = false;
        nanos.addAndGet(HostTable.GRACE_NANOS);
        assertThat(firewall.watch(guarded.config().containerId())).isEmpty();

        broken = true;
        nanos.addAndGet(HostTable.CHECK_NANOS);
        assertThat(firewall.watch(guarded.config().containerId())).isEmpty();
        nanos.addAndGet(HostTable.GRACE_NANOS);
        assertThat(firewall.watch(guarded.config().containerId())).isPresent();
        assertThat(firewall.watch(plain.config().containerId())).isEmpty();
        assertThat(firewall.problem().orElseThrow()).contains("nft is missing");
        assertThat(firewall.prepare(task(1000, 31_002, PROTECT))).isInstanceOf(Preparation.Refused.class);
        assertThat(firewall.prepare(task(1001, 31_003, Map.of()))).isInstanceOf(Preparation.Isolation.class);
    }

    @Test
    void shouldKeepAServicesLastAccessUntilAMasterRespondsAfterARestart() {
        var task = task(1000, 31_000, Map.of());
        var id = task.config().containerId();
        var rules = new FakeRules();
        var first = (PortFilter) start();
        first.follow(rules);
        assertThat(first.prepare(task(1000, 80, Map.of()))).isInstanceOf(Preparation.Refused.class);
        first.prepare(task);
        assertThat(kernel).contains("31000 : goto service_0", "{ 1000, 7, 8, 4294967295 }", "ip saddr 10.0.0.0/8");
        var before = kernel;
        first.close();

        kernel = "";
        rules.complete = false;
        rules.enabled = false;
        var second = (PortFilter) start(task.config());
        second.follow(rules);
        second.watch(id);
        assertThat(kernel).isEqualTo(before);

        rules.complete = true;
        second.watch(id);
        assertThat(kernel).doesNotContain("drop");
    }

    @ParameterizedTest
    @CsvSource({"31000, true", "31001, false"})
    void shouldAdmitMonitoringOnlyToAMetricsPortAlsoAfterARestart(int metricsPort, boolean admitted) {
        var task = task(1000, 31_000, Map.of());
        var rules = new FakeRules();
        rules.access = new PortFilter.Access(
                List.of(7), List.of(), List.of(8), List.of(), List.of(metricsPort), List.of(9), List.of("10.9.0.1"));
        var first = (PortFilter) start();
        first.follow(rules);
        first.prepare(task);
        assertThat(kernel).contains(admitted ? "{ 1000, 7, 9, 4294967295 }" : "{ 1000, 7, 4294967295 }");
        assertThat(kernel.contains("ip saddr 10.9.0.1")).isEqualTo(admitted);
        var before = kernel;
        first.close();

        kernel = "";
        start(task.config()).watch(task.config().containerId());

        assertThat(kernel).isEqualTo(before);
    }

    @Test
    void shouldStartAContainerWithItsImagesUserOnlyOnTheTenantBridgeOfAHealthyFirewall() {
        var firewall = (PortFilter) start();
        var rules = new FakeRules();
        firewall.follow(rules);
        var container = confined();
        var moved = container.unchanged().withDockerOption("network", PortFilter.TENANT_BRIDGE);

        assertThat(firewall.prepare(container)).isEqualTo(moved);
        assertThat(kernel).contains("to_container drop");

        rules.enabled = false;
        rules.complete = false;
        assertThat(firewall.prepare(container)).as("before a master responds").isEqualTo(moved);

        broken = true;
        assertThat(firewall.prepare(confined())).isInstanceOf(Preparation.Refused.class);
    }

    /** The real kernel never has the fake's table, so the rules count as lost as soon as nft fails. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKillATaskThatLostItsRules(boolean imageUser) {
        var firewall = (PortFilter) start();
        var rules = new FakeRules();
        firewall.follow(rules);
        var task = imageUser ? confined() : task(1000, 31_000, Map.of());
        firewall.prepare(task);
        assertThat(firewall.watch(task.config().containerId())).isEmpty();

        broken = true;
        nanos.addAndGet(HostTable.CHECK_NANOS);

        assertThat(firewall.watch(task.config().containerId())).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"program, true", "moorage:build, false"})
    void shouldLoadRulesIntoATasksOwnNetworkUnlessItIsABuild(String program, boolean loaded, @TempDir Path proc)
            throws IOException {
        for (var process : List.of("self", "7")) {
            Files.createFile(
                    Files.createDirectories(proc.resolve(process + "/ns")).resolve("net"));
        }
        var plain = task(1000, 31_000, Map.of()).config();
        var command = new CommandInfo(false, program, List.of(), new TreeMap<>(), List.of(), Optional.empty());
        var config = plain.withTask(plain.task().toBuilder().command(command).build());
        var networks = new PrivateNetworks(this::nft, proc);
        var none = new Ranges(List.of());
        networks.started(config.containerId(), 7);

        networks.update(
                config,
                new Ruleset.Task(1000, none, Optional.empty(), Optional.empty(), false),
                new Ruleset("host", 20_000, none),
                true,
                "");

        assertThat(kernel.contains("tcp ackseq set 1000")).isEqualTo(loaded);
    }

    private Launch confined() {
        var plain = task(1_900_000_001, 31_000, Map.of());
        var info = new ContainerInfo(
                        "nginx", ContainerInfo.Network.BRIDGE, List.of(), List.of(), List.of(), false, false)
                .withImageUser(Optional.of(""));
        var task =
                plain.config().task().toBuilder().container(Optional.of(info)).build();
        return new Launch(plain.config().withTask(task), plain.limits(), plain.uid(), Map.of(), List.of());
    }

    private static final class FakeRules implements PortFilter.Rules {
        Optional<List<String>> linkLocal = Optional.empty();

        @Override
        public Optional<List<String>> linkLocal(ContainerConfig container) {
            return linkLocal;
        }

        PortFilter.Access access = new PortFilter.Access(
                List.of(7), List.of(31_000), List.of(8), List.of("10.0.0.0/8"), List.of(), List.of(), List.of());
        boolean complete = true;
        boolean enabled = true;

        @Override
        public boolean complete() {
            return complete;
        }

        @Override
        public boolean enabled() {
            return enabled;
        }

        @Override
        public Optional<PortFilter.Access> of(ContainerConfig container) {
            return Optional.of(access);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0    | 31000 | MOORAGE_PROTECT_ALLOW       |                         | other than root
            1000 | 80    | MOORAGE_PROTECT_ALLOW       |                         | lowest-port
            1000 | 31000 | MOORAGE_PROTECT_PORTS       | yes                     | true or false
            1000 | 31000 | MOORAGE_PROTECT_ALLOW       | 10.0.0.1; flush ruleset | IPv4 networks
            1000 | 31000 | MOORAGE_PROTECT_ALLOW       | 10.0.0.0/33             | IPv4 networks
            1000 | 31000 | MOORAGE_PROTECT_EXTRA_PORTS | 30000-70000             | ports such as
            1000 | 31000 | MOORAGE_PROTECT_EXTRA_PORTS | 30001-30000             | ports such as
            """)
    void shouldRejectWhatItCannotProtect(int uid, int port, String name, String value, String cause) {
        var variables = new TreeMap<>(PROTECT);
        variables.put(name, value == null ? "" : value);

        assertThat(start().prepare(task(uid, port, variables)))
                .isInstanceOfSatisfying(
                        Preparation.Refused.class,
                        refused -> assertThat(refused.sentence()).contains(cause));
    }

    @Test
    void shouldPassOnlyABoundedListOfNetworksToTheScript() {
        var firewall = start();
        var random = new Random(1);
        var networks = "10.1.0.0/16,".repeat(Protection.ENTRIES_MAX) + "10.2.0.1";
        assertThat(firewall.prepare(allowing(networks))).isInstanceOf(Preparation.Refused.class);
        int accepted = 0;
        for (int i = 0; i < 200; i++) {
            var text = new StringBuilder("10.1.0.0/16, 10.2.0.1");
            text.insert(random.nextInt(text.length() + 1), "19 ,./;\n{}$#a".charAt(random.nextInt(13)));
            var task = allowing(text.toString());
            if (firewall.prepare(task) instanceof Preparation.Isolation) {
                accepted++;
                assertThat(kernel.lines().filter(line -> line.contains("ackseq 0 ip")))
                        .as(text.toString())
                        .hasSize(4)
                        .allMatch(line -> line.matches(".* ackseq 0 ip saddr [0-9./]+ (accept|update @.*)"));
            }
            firewall.cleanup(task.config().containerId());
        }
        assertThat(accepted).isBetween(1, 199);
    }

    /** Any task can fill a disk. The script is larger than a pipe's buffer. */
    @Test
    void shouldRunNftWithoutFiles() throws Exception {
        var script = "rule\n".repeat(50_000);

        assertThat(Nftables.execute(List.of("sh", "-c", "test -p /dev/stdin && test -p /dev/stdout && wc -l"), script))
                .containsOnlyOnce("50000");
        assertThatThrownBy(() -> Nftables.execute(List.of("sh", "-c", "echo denied >&2; exit 1"), script))
                .hasMessage("nft failed: denied");
    }

    private Launch allowing(String networks) {
        return task(1000, 31_000, Map.of(Protection.REQUEST, "true", Protection.ALLOW, networks));
    }

    private Launch task(int uid, int port, Map<String, String> variables) {
        var plain = launch(TaskRuntime.PROCESS);
        TaskInfo task = plain.config().task().toBuilder()
                .resources(Resources.of(1, 32, 0).with(Resources.PORTS, Ranges.of(port, port)))
                .build();
        var config = plain.config().withTask(task).withEnvironment(new TreeMap<>(variables));
        return new Launch(config, plain.limits(), OptionalInt.of(uid), Map.of(), List.of());
    }
}
