package io.moorage.plugin.ec2;

import static io.moorage.plugin.ec2.Pools.ON_DEMAND;
import static io.moorage.plugin.ec2.Pools.SPOT;
import static io.moorage.plugin.ec2.Pools.machine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.Machine.State;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.plugin.ec2.FakeEc2.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.ec2.model.Instance;

/** The provider against moto, beyond the contract. {@link MotoTest} runs these. */
@ExtendWith(FakeEc2.class)
class Ec2Scenarios {
    static final Response NO_INSTANCES =
            new Response(200, "<DescribeInstancesResponse><reservationSet/></DescribeInstancesResponse>");
    private static final Response THROTTLED = Response.error(503, "RequestLimitExceeded");

    private final ProviderContext pool = Pools.pool(UUID.randomUUID().toString());
    private final NodeProvider provider = new Ec2Provider();

    @Test
    void shouldUseTheTemplateWithTheOverridesOfTheType() throws Exception {
        try (var ec2 = FakeEc2.client()) {
            var template = ec2.describeLaunchTemplates().launchTemplates().getFirst();
            var subnet = ec2.describeSubnets().subnets().getLast().subnetId();
            var type = Pools.type(
                    false,
                    Map.of(
                            "launchTemplate",
                            template.launchTemplateId(),
                            "launchTemplateVersion",
                            "1",
                            "instanceType",
                            "m5.xlarge",
                            "subnetId",
                            subnet));

            var instance = instance(provider.create(pool, machine("m", type)).providerId());

            assertThat(instance.imageId())
                    .isEqualTo(ec2.describeImages().images().getFirst().imageId());
            assertThat(instance.instanceTypeAsString()).isEqualTo("m5.xlarge");
            assertThat(instance.subnetId()).isEqualTo(subnet);
        }
    }

    @Test
    void shouldRejectAMissingTemplate() {
        var type = Pools.type(false, Map.of("launchTemplate", "missing"));

        assertFails(Kind.REJECTED, "InvalidLaunchTemplateName", () -> provider.create(pool, machine("m", type)));
    }

    @Test
    void shouldListAllPagesOrNone() throws Exception {
        for (var id : List.of("a", "b", "c", "d", "e")) {
            provider.create(pool, machine(id, ON_DEMAND));
        }
        FakeEc2.reset();

        FakeEc2.on("DescribeInstances", Ec2Scenarios::pageOfTwo);
        assertThat(provider.list(pool)).extracting(Machine::id).containsExactly("a", "b", "c", "d", "e");
        assertThat(FakeEc2.requests("DescribeInstances")).hasSize(3);

        FakeEc2.on("DescribeInstances", request -> request.contains("NextToken") ? THROTTLED : pageOfTwo(request));
        assertFails(Kind.THROTTLED, "RequestLimitExceeded", () -> provider.list(pool));
    }

    @Test
    void shouldRepeatAThrottledRead() throws Exception {
        provider.create(pool, machine("m", ON_DEMAND));
        FakeEc2.on("DescribeInstances", request -> {
            FakeEc2.reset();
            return THROTTLED;
        });

        assertThat(provider.list(pool)).hasSize(1);
    }

    @Test
    void shouldReportThrottlingAndMissingCapacityAfterOneAttempt() throws Exception {
        FakeEc2.on("RunInstances", request -> THROTTLED);
        assertFails(Kind.THROTTLED, "RequestLimitExceeded", () -> provider.create(pool, machine("m", SPOT)));
        FakeEc2.on("RunInstances", request -> Response.error(500, "InsufficientInstanceCapacity"));
        assertFails(Kind.NO_CAPACITY, "InsufficientInstanceCapacity", () -> provider.create(pool, machine("m", SPOT)));

        assertThat(FakeEc2.requests("RunInstances")).hasSize(2);
        assertThat(provider.list(pool)).isEmpty();
    }

    @Test
    void shouldFindTheInstanceOfALostResponse() throws Exception {
        FakeEc2.on("RunInstances", request -> {
            FakeEc2.moto(request);
            return Response.LOST;
        });
        assertFails(Kind.UNKNOWN, "Cannot start machine 'm'", () -> provider.create(pool, machine("m", ON_DEMAND)));

        var machine = provider.create(pool, machine("m", ON_DEMAND));

        assertThat(FakeEc2.requests("RunInstances")).hasSize(1);
        assertThat(provider.list(pool)).containsExactly(machine);
    }

    @Test
    void shouldRelyOnTheClientTokenWhileAnInstanceIsNotVisible() throws Exception {
        FakeEc2.on("DescribeInstances", request -> NO_INSTANCES);
        provider.create(pool, machine("m", ON_DEMAND));

        FakeEc2.on("RunInstances", request -> Response.error(400, "IdempotentParameterMismatch"));
        assertFails(Kind.UNKNOWN, "IdempotentParameterMismatch", () -> provider.create(pool, machine("m", ON_DEMAND)));
        FakeEc2.on("RunInstances", request -> Response.error(400, "IdempotentInstanceTerminated"));
        assertThat(provider.create(pool, machine("m", ON_DEMAND)).state()).isEqualTo(State.TERMINATED);

        var requests = FakeEc2.requests("RunInstances");
        assertThat(requests)
                .hasSize(3)
                .containsOnly(requests.getFirst())
                .allMatch(sent -> sent.contains("ClientToken="));
    }

    @Test
    void shouldTerminateAllInstancesOfAMachine() throws Exception {
        // Moto ignores client tokens, as EC2 does across zones.
        FakeEc2.on("DescribeInstances", request -> NO_INSTANCES);
        var first = provider.create(pool, machine("m", ON_DEMAND)).providerId();
        var second = provider.create(pool, machine("m", ON_DEMAND)).providerId();
        FakeEc2.reset();
        assertThat(provider.list(pool)).containsExactly(new Machine("m", first + "," + second, State.RUNNING));

        provider.delete(pool, "m");

        assertThat(List.of(instance(first), instance(second))).noneMatch(Instances::exists);
    }

    @Test
    void shouldNotReportADeletionThatEc2DidNotAccept() throws Exception {
        provider.create(pool, machine("m", ON_DEMAND));
        FakeEc2.on("TerminateInstances", request -> Response.error(400, "InvalidInstanceID.NotFound"));

        assertFails(Kind.UNKNOWN, "InvalidInstanceID.NotFound", () -> provider.delete(pool, "m"));
    }

    @Test
    void shouldReadInterruptionNoticesFromAllPagesOfSpotRequests() throws Exception {
        var kept = provider.create(pool, machine("kept", SPOT)).providerId();
        var taken = provider.create(pool, machine("taken", SPOT)).providerId();
        var onDemand = provider.create(pool, machine("usual", ON_DEMAND)).providerId();
        assertThat(provider.list(pool)).extracting(Machine::state).containsOnly(State.RUNNING);

        FakeEc2.on(
                "DescribeSpotInstanceRequests",
                request -> request.contains("NextToken=more")
                        ? spotRequest(taken, "marked-for-termination", "")
                        : spotRequest(kept, "fulfilled", "<nextToken>more</nextToken>"));

        assertThat(provider.list(pool))
                .extracting(Machine::state)
                .containsExactly(State.RUNNING, State.INTERRUPTED, State.RUNNING);
        assertThat(FakeEc2.requests("DescribeSpotInstanceRequests").getLast())
                .contains("Name=instance-id", kept, taken)
                .doesNotContain(onDemand);
    }

    @Test
    void shouldWorkFromItsZip(@TempDir Path directory) throws Exception {
        var zip = PluginZip.read(Path.of("target/ec2.zip"));
        assertThat(ExtensionKind.in(zip)).containsExactly(ExtensionKind.NODE_PROVIDER);

        try (var plugin = LoadedPlugin.load(
                zip, ExtensionKind.NODE_PROVIDER, Map.of(), LoadedPlugin.Origin.TRUSTED, new UnpackedZips(directory))) {
            var loaded = plugin.extensions(NodeProvider.class).getFirst();
            assertThat(loaded).isNotInstanceOf(Ec2Provider.class);
            assertThat(loaded.name()).isEqualTo("ec2");

            loaded.create(pool, machine("m", SPOT));
            assertThat(loaded.list(pool)).extracting(Machine::state).containsExactly(State.RUNNING);
            loaded.delete(pool, "m");
            assertThat(loaded.list(pool)).extracting(Machine::state).containsExactly(State.TERMINATED);
        }
    }

    static Response pageOfTwo(String request) throws IOException, InterruptedException {
        return FakeEc2.moto(request.replaceFirst("MaxResults=\\d+", "MaxResults=2"));
    }

    private static Response spotRequest(String instanceId, String code, String nextToken) {
        return new Response(200, """
                <DescribeSpotInstanceRequestsResponse><spotInstanceRequestSet>
                <item><instanceId>%s</instanceId><status><code>%s</code></status></item>
                </spotInstanceRequestSet>%s</DescribeSpotInstanceRequestsResponse>
                """.formatted(instanceId, code, nextToken));
    }

    private static Instance instance(String id) {
        try (var ec2 = FakeEc2.client()) {
            var found = ec2.describeInstances(request -> request.instanceIds(id));
            return found.reservations().getFirst().instances().getFirst();
        }
    }

    private static void assertFails(Kind kind, String message, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        ProviderException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }
}
