package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checks of Docker parameters at submission. */
class DockerParameterRulesTest {
    @ParameterizedTest
    @EnumSource
    void shouldRejectWhatNoAgentCouldLaunch(WorkloadApi api) {
        Map.of(
                        "lxc-conf=a",
                        "is not supported",
                        "memory=1g",
                        "'mem' instead",
                        "cpu-shares=99999",
                        "raise 'cpus'",
                        "publish=80:80",
                        "allocate the host port",
                        "shm-size=much",
                        "expected a size",
                        "net=container:other",
                        "expected a name",
                        "net-alias=db",
                        "needs a named network",
                        "log-opt=tag=a",
                        "log driver 'none'")
                .forEach((pair, message) -> {
                    var response = api.submit(api.start(), 1, container(api, pair));

                    assertThat(response.status()).as(pair).isEqualTo(api == WorkloadApi.CRON ? 400 : 422);
                    assertThat(response.body().toUtf8()).contains(message);
                });
        for (var pair : List.of("net=shop", "memory=8m", "cpu-shares=2", "cpus=1.5", "expose=53/udp")) {
            assertThat(api.submit(api.start(), 1, container(api, pair)).status())
                    .as(pair)
                    .isIn(201, 204);
        }
    }

    @Test
    void shouldGiveMarathonsPathOfAConflictingNetwork() {
        var api = WorkloadApi.SERVICE;

        var response = api.submit(api.start(), 1, "'networks':[{'name':'a'}]," + container(api, "net=b"));

        assertThat(response.body().toUtf8()).contains("\"/container/docker/parameters(1)\"", "conflicts");
    }

    @Test
    void shouldMountTheExternalVolumeOfACronJob() {
        var api = WorkloadApi.CRON;
        var volume =
                "{'containerPath':'/d','mode':'RO','external':{'name':'v','provider':'nfs','options':[{'key':'o','value':'a,b'}]}}";
        var fields = "'container':{'image':'i','volumes':[" + volume + "]}";
        var host = api.start();

        api.submit(host, 1, fields);
        host.restart();
        host.addAgent("a", 8);
        host.settle(2);

        assertThat(api.definition(host).at("/container/volumes/0")).hasToString(volume.replace('\'', '"'));
        assertThat(host.live().getFirst().info().container().orElseThrow().parameters())
                .containsExactly(new Parameter(
                        "mount", "source=v,target=/d,readonly=true,volume-driver=nfs,\"volume-opt=o=a,b\""));
        var tenant = api.start();
        tenant.actAs(Requester.of(List.of(new Role("team")), LaunchPolicy.NONE));
        assertThat(api.submit(tenant, 1, fields).status()).isEqualTo(403);
    }

    private static String container(WorkloadApi api, String pair) {
        var docker = "{'image':'i','parameters':[{'key':'log-driver','value':'none'},{'key':'%s'}]}"
                .formatted(pair.replaceFirst("=", "','value':'"));
        return "'container':" + api.syntax("{'docker':" + docker + "}", docker);
    }
}
