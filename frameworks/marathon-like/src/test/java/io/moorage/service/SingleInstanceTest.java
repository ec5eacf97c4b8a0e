package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SingleInstanceTest extends DeploymentScenario {
    private static final String APP = "{'id':'db','cmd':'v1','labels':{'MARATHON_SINGLE_INSTANCE_APP':'true'},%s}";
    private static final String STOP_FIRST = "'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'instances':2," + STOP_FIRST + "|/",
                "'instances':1|/upgradeStrategy",
                "'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0,'canaries':1}|/upgradeStrategy/canaries",
                "'autoscale':{'maxInstances':2,'cpuPercent':50}," + STOP_FIRST + "|/autoscale/maxInstances"
            })
    void shouldRejectSettingsThatRunASecondInstance(String fields, String path) {
        var rejection = send("POST", "/v2/apps", APP.formatted(fields), 422);

        assertThat(rejection.at("/details/0/path").asText()).isEqualTo(path);
        assertThat(rejection.toString()).contains("MARATHON_SINGLE_INSTANCE_APP");
    }

    @Test
    void shouldNeitherScaleUpNorOverlapVersions() {
        send("POST", "/v2/apps", APP.formatted(STOP_FIRST), 201);
        host.settle(2);

        send("PUT", "/v2/apps/db", "{'instances':2}", 422);
        send("PUT", "/v2/groups", "{'scaleBy':2}", 422);
        send("PUT", "/v2/apps/db", "{'cmd':'v2'}", 200);
        host.offer();

        assertThat(host.live()).hasSize(1);
        host.settle(3);
        assertThat(tasks("v2")).hasSize(1);
    }
}
