package io.moorage.master.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.engine.change.SecretId;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProvidersTest {
    private static final ClusterId CLUSTER = new ClusterId("11111111-2222-4333-8444-555555555555");
    private static final Instant JOIN_BY = Instant.parse("2030-01-01T00:00:00Z");
    private static final HttpConfig HTTP = HttpConfig.on("192.0.2.1", 5050);
    private static final String KEY = "first \"line\"\nsecond line\n";

    private final List<MachineRequest> requests = new CopyOnWriteArrayList<>();
    private final List<ProviderContext> contexts = new CopyOnWriteArrayList<>();
    private Listing listing = List::of;
    private Duration timeout = NodeProvider.TIMEOUT;
    private Optional<MasterTrust> trust = Optional.empty();
    private HttpConfig http = HTTP;
    private String secretName = "key";
    private boolean mesh;

    @Test
    void shouldGiveEachMachineOneSingleUseTokenOnEveryLeader(@TempDir Path directory) throws IOException {
        var secret = ClusterSecret.create(directory.resolve("secret"));
        for (var id : List.of("a", "a", "b")) {
            trust = Optional.of(new MasterTrust(secret, List.of(), Clock.systemUTC()));
            call(create(id));
        }

        var tokens = requests.stream()
                .map(request -> request.agentArguments().get(1))
                .map(text -> JoinToken.check(secret, text, JOIN_BY.minusSeconds(1))
                        .token()
                        .orElseThrow())
                .toList();
        assertThat(requests.get(1).agentArguments())
                .isEqualTo(requests.get(0).agentArguments())
                .startsWith("join");
        assertThat(tokens.get(2).id()).isNotEqualTo(tokens.get(0).id());
        assertThat(tokens.get(0))
                .extracting(JoinToken::uses, JoinToken::expires, JoinToken::masters)
                .containsExactly(1, JOIN_BY, List.of("192.0.2.1:5050"));
    }

    @Test
    void shouldLetMachinesJoinTheMeshOnlyIfTheClusterHasOne() {
        call(create("a"));
        mesh = true;
        call(create("b"));

        assertThat(requests)
                .map(request -> request.agentArguments().contains("--mesh"))
                .containsExactly(false, true);
    }

    @Test
    void shouldNameTheMastersInAClusterWithoutASecret() {
        call(create("12e4"));

        assertThat(requests.getFirst().agentArguments())
                .containsExactly(
                        "--master=192.0.2.1:5050",
                        "--resources=cpus:0.5;mem:1024",
                        "--text-attribute=moorage.machine=12e4",
                        "--domain=eu/a");
    }

    @Test
    void shouldStartNoMachineThatCannotReachTheMasters() {
        for (var host : List.of("127.0.0.1", "localhost", "::1", "0.0.0.0")) {
            http = HttpConfig.on(host, 5050);
            assertThat(failure(create("a"), Kind.REJECTED)).contains("cannot reach the masters");
            assertThat(failure(new ProviderCall.CheckSettings(List.of()), Kind.REJECTED))
                    .contains("--hostname");
        }
        assertThat(requests).isEmpty();

        http = http.unlessNamed("master.example");
        call(create("a"));
        assertThat(requests.getFirst().agentArguments()).startsWith("--master=master.example:5050");
    }

    @Test
    void shouldKeepTheClusterTagThroughRestores() {
        var restored = ClusterLineage.successor(ClusterLineage.successor(CLUSTER, JOIN_BY), JOIN_BY);

        assertThat(NodeProviders.tag(restored))
                .isEqualTo(NodeProviders.tag(CLUSTER))
                .isNotEqualTo(NodeProviders.tag(new ClusterId("11111111-2222-4333-8444-555555555556")));
    }

    @Test
    void shouldGiveSecretsOnlyToTheProvider() {
        listing = () -> {
            throw new ProviderException(
                    Kind.THROTTLED, "a first \\\"line\\\" b moor-join-1.x-y.z_z\033 " + KEY + "x".repeat(2_000));
        };
        assertThat(failure(new ProviderCall.ListMachines(), Kind.THROTTLED))
                .startsWith("a [hidden] b [hidden]  [hidden] [hidden] x")
                .hasSize(MessageFilter.CHARS_MAX);
        assertThat(contexts.getFirst().settings()).isEqualTo(Map.of("region", "eu", "password", KEY));

        listing = () -> {
            throw new IllegalStateException(KEY);
        };
        assertThat(failure(new ProviderCall.ListMachines(), Kind.UNKNOWN))
                .contains("IllegalStateException")
                .doesNotContain("line");

        listing = () -> List.of(new Machine("a", "second line", Machine.State.RUNNING, "second line"));
        assertThat(call(new ProviderCall.ListMachines()).toString()).contains("providerId=[hidden]", "reason=[hidden]");
    }

    @Test
    void shouldNotCallTheProviderWithoutItsSecrets() {
        secretName = "missing";

        assertThat(failure(create("a"), Kind.REJECTED))
                .isEqualTo("Cannot read secret 'missing' of role 'cloud': it does not exist.");
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldLimitTheLengthOfAList() {
        listing =
                () -> Collections.nCopies(NodeProviders.MACHINES_MAX + 1, new Machine("a", "", Machine.State.RUNNING));

        assertThat(failure(new ProviderCall.ListMachines(), Kind.UNKNOWN)).contains("limit 10000");
    }

    @Test
    void shouldInterruptACallThatTimesOut() {
        var interrupted = new CompletableFuture<Void>();
        timeout = Duration.ofMillis(500);
        try (var providers = providers(name -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.complete(null);
            }
            return new Recording();
        })) {
            assertThat(providers.call(CLUSTER, request(create("a"))).join().toString())
                    .contains("UNKNOWN", "did not respond");
            assertThat(interrupted).succeedsWithin(Await.TIMEOUT);
        }
    }

    @Test
    void shouldLimitTheThreadsOfHungCalls() {
        var release = new CompletableFuture<NodeProvider>();
        try (var providers = providers(name -> release.join())) {
            for (int i = 0; i < NodeProviders.THREADS_MAX; i++) {
                assertThat(providers.call(CLUSTER, request(create("a")))).isNotDone();
            }
            assertThat(providers.call(CLUSTER, request(create("a"))).join().toString())
                    .contains("THROTTLED");
        } finally {
            release.complete(new Recording());
        }
    }

    private static ProviderCall create(String id) {
        var type = new MachineType("small", Resources.of(0.5, 1024, 0), false, Map.of());
        return new ProviderCall.CreateMachine(
                id, type, new TreeMap<>(Map.of(MachineAttributes.MACHINE, id)), FaultDomain.parse("eu/a"), JOIN_BY);
    }

    private String failure(ProviderCall call, Kind kind) {
        var failed = (IoEvent.ProviderFailed) call(call);
        assertThat(failed.kind()).isEqualTo(kind);
        return failed.message();
    }

    private IoEvent call(ProviderCall call) {
        try (var providers = providers(name -> new Recording())) {
            return providers.call(CLUSTER, request(call)).join();
        }
    }

    private IoCall.CallProvider request(ProviderCall call) {
        var account = new ProviderAccount(
                "fake", "pool", Map.of("region", "eu"), new Role("cloud"), Map.of("password", secretName));
        return new IoCall.CallProvider("id", account, call);
    }

    private NodeProviders providers(NodeProviders.Providers find) {
        var members = List.of(new MasterAddress(http.localHost(), http.port()));
        NodeProviders.SecretValues secrets = id -> {
            if (!id.equals(new SecretId(new Role("cloud"), "key"))) {
                throw new IOException("it does not exist");
            }
            return Blob.utf8(KEY);
        };
        return new NodeProviders(
                find, secrets, new AgentArguments(http, () -> members, trust, () -> false, mesh), timeout);
    }

    private final class Recording implements NodeProvider {
        @Override
        public String name() {
            return "fake";
        }

        @Override
        public List<String> check(ProviderContext context, List<MachineType> types) {
            return List.of();
        }

        @Override
        public Machine create(ProviderContext context, MachineRequest request) {
            requests.add(request);
            return new Machine(request.id(), "", Machine.State.STARTING);
        }

        @Override
        public List<Machine> list(ProviderContext context) throws ProviderException {
            contexts.add(context);
            return listing.get();
        }

        @Override
        public void delete(ProviderContext context, String machineId) {}
    }

    private interface Listing {
        List<Machine> get() throws ProviderException;
    }
}
