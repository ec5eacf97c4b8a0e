package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.LocalCluster;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** An app of a role of its own, on an agent with resources that are reserved for that role, and under the role's quota. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("full")
@Tag("scenarios")
class RolesOfAppsTest {
    private static String app(String id, int instances, String more) {
        return "{\"id\":\"/%s\",\"cmd\":\"exec sleep 600\",\"cpus\":1,\"mem\":32,\"instances\":%d%s}"
                .formatted(id, instances, more);
    }

    private static Optional<JsonNode> running(LocalCluster cluster, String app, int count) {
        return Optional.of(cluster.api().require("/v2/apps/" + app).path("app"))
                .filter(shown -> shown.path("tasksRunning").asInt() == count);
    }

    @Test
    void shouldLiveFromWhatIsReservedForItsRoleAndStayWithinItsQuota() throws Exception {
        try (var cluster = LocalCluster.masterAndAgent(
                "--runtime", "process", "--resources", "cpus:2;cpus(web):1;mem:512;ports:[31000-31099]")) {
            // given
            var quota = "{\"limits\": {\"cpus\": 2}}";
            cluster.api().put("/moorage/v1/quota/web", quota);

            // when
            cluster.services().create(app("web", 3, ",\"role\":\"web\""));
            cluster.awaitPresent("two of three instances run", () -> running(cluster, "web", 2));

            // then
            assertThat(cluster.api()
                            .require("/moorage/v1/quota/web")
                            .at("/consumed/cpus")
                            .asDouble())
                    .isEqualTo(2);
            var framework =
                    cluster.api().require("/v2/info").path("frameworkId").asText();
            var why = cluster.api()
                    .require("/moorage/v1/explain/frameworks/%s?role=web&cpus=1&mem=32".formatted(framework));
            assertThat(why.at("/claimants/0/refusals/0/rule").asText())
                    .as(why.toString())
                    .isEqualTo("quota-limit");

            // and
            cluster.services().create(app("other", 2, ""));
            cluster.awaitPresent("one has room beside them", () -> running(cluster, "other", 1));
        }
    }
}
