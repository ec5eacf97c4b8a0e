package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.batch.BatchSchedulerFactory;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A batch gang that fits the agents but not its role's quota limit, on the production allocator. */
@Tag("simulation")
class GangQuotaTest {
    private static final String JOBS = "/moorage/v1/batch";

    private final SimCluster cluster = new SimCluster(1, 2)
            .host(BatchWatch.BATCH, new BatchSchedulerFactory())
            .boot();

    @ParameterizedTest
    @CsvSource({"eng/ml, 0", "eng, 9"})
    void shouldNameTheLimitAndBlockNobodyUntilItIsRaised(String limitedRole, int priority) {
        // given
        cluster.run(Duration.ofSeconds(3));
        limitCpus(limitedRole, 3);
        submit("'id':'gang','command':'run','array':4,'gang':true,'priority':" + priority);

        // when ten rounds of one second each share the role with the gang
        submit("'id':'small','command':'exit 0 1','array':30");
        cluster.run(Duration.ofSeconds(14));

        // then
        assertThat(status("small")).contains("\"state\":\"succeeded\"");
        assertThat(status("gang"))
                .contains("they need 4 cpus, but the quota limit for role 'eng/ml' is 3")
                .doesNotContain("free resources");
        limitCpus(limitedRole, 4);
        cluster.run(Duration.ofSeconds(20));
        assertThat(status("gang")).contains("\"live\":4");
    }

    private void limitCpus(String role, int cpus) {
        var quota = new Quota(new TreeMap<>(), new TreeMap<>(Map.of("cpus", Scalar.of(cpus))));
        cluster.master().setQuotas(Map.of(new Role(role), quota));
    }

    private void submit(String fields) {
        var body = "{'role':'eng/ml','cpus':1,'mem':32,%s}".formatted(fields).replace('\'', '"');
        assertThat(Http.send(cluster, BatchWatch.BATCH, "POST", JOBS, body).status())
                .isEqualTo(201);
    }

    private String status(String id) {
        return Http.send(cluster, BatchWatch.BATCH, "GET", JOBS + "/" + id, "")
                .body()
                .toUtf8();
    }
}
