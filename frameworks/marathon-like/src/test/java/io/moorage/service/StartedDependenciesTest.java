package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartedDependenciesTest extends DeploymentScenario {
    private static final String GROUP = """
            {'apps':[{'id':'/db','cmd':'d%1$d','healthChecks':[{'protocol':'COMMAND','command':{'value':'x'}}]%2$s},
                     {'id':'/web','cmd':'w%1$d','dependencies':['/db'],'labels':{'MOORAGE_STARTED_DEPENDENCIES':'%3$s'}}]}""";

    @ParameterizedTest
    @CsvSource({"/db, 1", "'/a,/db', 1", "/d, 0"})
    void shouldStartOnceTheDependencyRunsAlthoughItIsNotHealthy(String label, int started) {
        send("PUT", "/v2/groups", GROUP.formatted(1, "", label), 200);
        offer();
        host.restart();
        offer();
        assertThat(tasks("d1")).hasSize(1);
        assertThat(tasks("w1")).isEmpty();

        host.progress();
        host.progress();
        offer();

        assertThat(tasks("w1")).hasSize(started);
    }

    @Test
    void shouldKeepTheOldVersionAndSayWhyUntilTheNewDependencyRuns() {
        send("PUT", "/v2/groups", GROUP.formatted(1, ",'instances':0", "/db"), 200);
        offer();
        host.settle(3);
        assertThat(host.get("/v2/deployments")).isEmpty();

        send("PUT", "/v2/groups", GROUP.formatted(2, ",'instances':1,'cpus':999", "/db"), 200);
        offer();

        assertThat(tasks("w1")).hasSize(1);
        assertThat(tasks("w2")).isEmpty();
        assertThat(host.get("/v2/apps/web?embed=moorage.explain").toString()).contains("dependency '/db' to start");
    }

    private void offer() {
        host.advance(Duration.ofSeconds(2));
        host.offer();
    }
}
