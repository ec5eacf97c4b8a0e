package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks on a real master who may see and change node pools. */
@Tag("full")
@Tag("scenarios")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PoolRightsEndToEndTest {
    private static final String ACLS = """
            {"manage_plugins": [{"principals": {"values": ["dev"]}, "plugins": {"type": "NONE"}}]}""";
    private static final String POOLS = " /moorage/v1/workloads/pool";
    private static final String CREATE = "POST" + POOLS
            + " {'id':'burst','role':'red','provider':'absent','max':1,'types':[{'name':'t','resources':{'cpus':1,'mem':64},'pricePerHour':1}]}";

    @Test
    void shouldNeedTheRightToInstallPluginsAndHidePoolsFromTenants() throws Exception {
        try (var up = new LocalCluster("pools").start("--authenticate", "--acls", ACLS)) {
            var operator = TokenHolder.create(up, "operator --admin");
            var developer = TokenHolder.create(up, "dev --admin");
            var tenant = TokenHolder.create(up, "ann --role red");

            assertThat(developer.send(CREATE)).startsWith("403");
            assertThat(tenant.send(CREATE)).startsWith("403");
            assertThat(operator.send(CREATE)).startsWith("201");

            up.await(
                    "the missing provider is a problem",
                    () -> operator.send("GET /moorage/v1/lists/problems").contains("'absent'"));
            assertThat(developer.send("GET" + POOLS)).contains("burst");
            assertThat(developer.send("DELETE" + POOLS + "/burst")).startsWith("403");
            assertThat(tenant.send("GET" + POOLS)).startsWith("403");
            assertThat(tenant.send("GET /moorage/v1/agents")).contains("\"renting\":true");
            assertThat(tenant.send("GET /moorage/v1/pools/costs")).startsWith("403");
            assertThat(tenant.send("GET /moorage/v1/lists/problems"))
                    .startsWith("200")
                    .doesNotContain("burst");
            assertThat(operator.send("DELETE" + POOLS + "/burst")).startsWith("200");
            assertThat(tenant.send("GET /moorage/v1/agents")).contains("\"renting\":false");
        }
    }
}
