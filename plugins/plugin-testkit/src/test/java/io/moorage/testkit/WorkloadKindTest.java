package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadKindTest {
    private static final String ONE = Pools.PATH + "/a";
    private final SchedulerHost host = new SchedulerHost(new Pools(), 1);

    @Test
    void shouldCreateUpdateScaleAndRemove() {
        assertThat(host.request("POST", Pools.PATH + "?dryRun", "{'id':'a'}").status())
                .isEqualTo(200);
        assertThat(host.request("POST", Pools.PATH, "{'id':'a','role':'red'}").status())
                .isEqualTo(201);
        assertThat(host.request("POST", Pools.PATH, "{'id':'a','workers':2}").status())
                .isEqualTo(200);
        assertThat(host.get(ONE).path("role").asText()).isEqualTo("red");
        assertThat(host.get(ONE).path("state").asText()).isEqualTo("STARTING");

        for (var bad : List.of("{'component':'head','count':2}", "{'count':-1}", "{'count':100001}", "{}")) {
            assertThat(host.request("PATCH", ONE, bad).status()).as(bad).isEqualTo(422);
        }
        host.request("PATCH", ONE, "{'count':0}");
        assertThat(host.get(ONE).path("state").asText()).isEqualTo("READY");

        host.request("DELETE", ONE, "");
        assertThat(host.request("GET", ONE, "").status()).isEqualTo(404);
    }

    @Test
    void shouldNameTheFaultOfAnInvalidDefinitionAndChangeNothing() {
        Map.of(
                        "{'id':'A/b'}",
                        "/id",
                        "{'id':'a','worker':1}",
                        "Unknown field",
                        "{'id':'a','workers':11}",
                        "/workers",
                        "{'id':'a','kind':'x'}",
                        "/kind",
                        "[]",
                        "JSON object",
                        "{",
                        "not JSON")
                .forEach((body, fault) -> assertThat(
                                host.request("POST", Pools.PATH, body).body().toUtf8())
                        .contains(fault));
        assertThat(host.get(Pools.PATH).path("workloads")).isEmpty();
    }

    @Test
    void shouldKeepWorkloadsAndEventsFromOtherTenants() {
        actAs("blue");
        host.request("GET", "/events", "");
        actAs("red");
        host.request("POST", Pools.PATH, "{'id':'a'}");

        actAs("blue");
        for (var method : List.of("GET", "PATCH", "POST", "DELETE")) {
            assertThat(host.request(method, ONE, "{'count':3}").status())
                    .as(method)
                    .isEqualTo(404);
        }
        assertThat(host.request("POST", Pools.PATH, "{'id':'a','role':'blue'}").status())
                .isEqualTo(409);
        assertThat(host.request("POST", Pools.PATH, "{'id':'b','role':'red'}").status())
                .isEqualTo(403);
        host.request("POST", Pools.PATH, "{'id':'b'}");
        assertThat(host.get(Pools.PATH).findValuesAsText("id")).containsExactly("b");
        assertThat(host.io().lastStream().text()).isEqualTo("event: created\ndata: b\n\n");

        host.actAs(Requester.UNRESTRICTED);
        assertThat(host.get(Pools.PATH).findValuesAsText("role")).containsExactly("red", "blue");
    }

    private void actAs(String role) {
        host.actAs(Requester.of(List.of(new Role(role)), LaunchPolicy.NONE));
    }
}
