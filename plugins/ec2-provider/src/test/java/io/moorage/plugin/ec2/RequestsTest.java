package io.moorage.plugin.ec2;

import static io.moorage.plugin.ec2.Pools.ON_DEMAND;
import static io.moorage.plugin.ec2.Pools.SPOT;
import static io.moorage.plugin.ec2.Pools.machine;
import static io.moorage.plugin.ec2.Pools.pool;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.ProviderException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestsTest {
    @Test
    void shouldStartOneTaggedInstanceFromTheTemplate() throws Exception {
        var run = Requests.run(pool("c"), machine("m-1", ON_DEMAND));

        assertThat(List.of(run.minCount(), run.maxCount())).containsOnly(1);
        assertThat(run.launchTemplate().launchTemplateName()).isEqualTo("agents");
        assertThat(run.launchTemplate().launchTemplateId()).isNull();
        assertThat(run.instanceMarketOptions()).isNull();
        assertThat(run.tagSpecifications().getFirst().tags())
                .extracting(tag -> tag.key() + "=" + tag.value())
                .containsExactly("moorage:cluster=c", "moorage:pool=burst", "moorage:machine=m-1");
        assertThat(new String(Base64.getDecoder().decode(run.userData()), UTF_8))
                .contains("agent 'join' 'token-of-m-1'")
                .doesNotContain("test-secret-key");
    }

    @Test
    void shouldLetATypeOverrideItsPool() throws Exception {
        var type = Pools.type(
                false,
                Map.of("launchTemplate", "lt-0123456789abcdef0", "instanceType", "x9z.huge", "subnetId", "subnet-2"));

        var run = Requests.run(pool("c", "subnetId", "subnet-1", "launchTemplateVersion", "7"), machine("m", type));

        assertThat(run.launchTemplate().launchTemplateId()).isEqualTo("lt-0123456789abcdef0");
        assertThat(run.launchTemplate().launchTemplateName()).isNull();
        assertThat(run.launchTemplate().version()).isEqualTo("7");
        assertThat(run.instanceTypeAsString()).isEqualTo("x9z.huge");
        assertThat(run.subnetId()).isEqualTo("subnet-2");
    }

    @Test
    void shouldRequestSpotInstancesThatDoNotComeBack() throws Exception {
        var market = Requests.run(pool("c"), machine("m", SPOT)).instanceMarketOptions();

        assertThat(market.marketTypeAsString()).isEqualTo("spot");
        assertThat(market.spotOptions().spotInstanceTypeAsString()).isEqualTo("one-time");
        assertThat(market.spotOptions().instanceInterruptionBehaviorAsString()).isEqualTo("terminate");
    }

    @Test
    void shouldDeriveTheClientTokenFromClusterAndMachine() throws Exception {
        var id = "m".repeat(63);
        var run = Requests.run(pool("c"), machine(id, SPOT));

        assertThat(Requests.run(pool("c"), machine(id, SPOT))).isEqualTo(run);
        assertThat(run.clientToken())
                .hasSizeLessThanOrEqualTo(64)
                .isNotEqualTo(Requests.run(pool("d"), machine(id, SPOT)).clientToken())
                .isNotEqualTo(Requests.run(pool("c"), machine("n", SPOT)).clientToken());
    }

    @Test
    void shouldRejectUserDataThatEc2WouldReject() {
        var machine = new MachineRequest("m", SPOT, List.of("x".repeat(Requests.USER_DATA_BYTES_MAX)));

        assertThatThrownBy(() -> Requests.run(pool("c"), machine))
                .isInstanceOfSatisfying(
                        ProviderException.class, e -> assertThat(e.kind()).isEqualTo(ProviderException.Kind.REJECTED))
                .hasMessageContaining("limit 16384");
    }

    @Test
    void shouldAskForSpotNoticesInBatchesAndNotWithoutSpotInstances() {
        var ids = IntStream.rangeClosed(0, Requests.FILTER_VALUES_MAX)
                .mapToObj(i -> "i-" + i)
                .toList();

        assertThat(Requests.describeSpot(List.of())).isEmpty();
        assertThat(Requests.describeSpot(ids))
                .extracting(request -> request.filters().getFirst().values())
                .containsExactly(ids.subList(0, 200), List.of("i-200"));
    }
}
