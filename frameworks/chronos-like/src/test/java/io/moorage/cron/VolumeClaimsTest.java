package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.workload.http.Answer;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeClaimsTest extends CronScenario {
    private static final String KIND = "/moorage/v1/workloads/cron";
    private static final String TASK = "'command':'x','volumes':{'data':{'name':'work','size':'1GiB'}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'kind':'job'," + TASK,
                "'kind':'job','array':2,'concurrency':1," + TASK,
                "'kind':'workflow','steps':{'one':{" + TASK + "}}"
            })
    void shouldHoldAVolumeFromSubmissionToRemoval(String work) {
        host.io().serveKinds(request -> Optional.of(Answer.message(200, "Valid.")));
        host.volumes().create(Role.DEFAULT, "work", 1024, agent);

        assertThat(put("a", "?directory=shop", work).status()).isEqualTo(201);
        assertThat(host.volumes().claims("work"))
                .map(claim -> claim.submission().orElseThrow().directory())
                .containsExactly("shop");
        host.settle(1);
        assertThat(put("b", "", work).body().toUtf8()).contains("allows one writer");

        host.restart();
        host.settle(1);
        assertThat(host.volumes().claims("work")).map(VolumeClaim::finite).containsExactly(false);

        host.request("DELETE", KIND + "/a", "");
        assertThat(host.volumes().claims("work")).isEmpty();
    }

    private Response put(String id, String query, String work) {
        return host.request("PUT", KIND + query, "{'moorage':1,'id':'%s','schedule':'@daily',%s}".formatted(id, work));
    }
}
