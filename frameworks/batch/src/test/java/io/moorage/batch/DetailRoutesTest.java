package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SimTask;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetailRoutesTest {
    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a", 8);
    }

    @Test
    void shouldSearchSortAndPageALargeArray() {
        host.submit("{'id':'big','command':'x','array':100000,'concurrency':2}");
        host.start();
        host.exit(host.live().getLast(), 7);

        assertThat(indices("q=EXITED")).containsExactly("1");
        assertThat(indices("sort=status&limit=2")).containsExactly("1", "0");
        assertThat(indices("status=waiting&sort=-index&offset=1&limit=2")).containsExactly("99998", "99997");
        assertThat(host.get("/big/tasks?status=failed").at("/counts/waiting").asInt())
                .isEqualTo(99_998);
        assertThat(host.get("/big/status").toString()).hasSizeLessThan(1000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"limit=501", "offset=-1", "offset=99999999999", "sort=colour", "sort=-", "status=failed,odd"})
    void shouldNameAnInvalidParameter(String query) {
        host.submit("{'id':'a','command':'x','array':1}");

        var response = host.request("GET", "/a/tasks?" + query, "");

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.body().toUtf8()).contains(query.split("=", -1)[0]);
    }

    @Test
    void shouldKillOneTask() {
        host.submit("{'id':'a','command':'x','array':2}");
        host.submit("{'id':'b','command':'x','array':1,'after':['a']}");
        host.start();
        var task = host.live().getFirst().id();

        assertThat(host.request("DELETE", "/b/tasks/" + task.value(), "").status())
                .isEqualTo(404);
        assertThat(host.request("DELETE", "/a/tasks/" + task.value(), "").status())
                .isEqualTo(202);

        assertThat(host.world().live())
                .filteredOn(SimTask::killWanted)
                .extracting(one -> one.info().taskId())
                .containsExactly(task);
    }

    @Test
    void shouldKeepStartTimesAcrossAFailoverAndResetThemForARetry() {
        host.submit("{'id':'a','command':'x','array':1}");
        host.submit("{'id':'b','command':'x','array':1,'after':['a']}");
        host.runAll();
        host.world().restart();

        var status = host.get("/b/status");
        assertThat(Instant.parse(status.at("/job/startedAt").asText()))
                .isAfter(Instant.parse(status.at("/upstream/0/startedAt").asText()));
        assertThat(host.get("/a/status").at("/downstream/0/id").asText()).isEqualTo("b");

        host.request("POST", "/b/retry", "{'indices':'0'}");
        assertThat(host.get("/b/status").get("job").has("startedAt")).isFalse();
    }

    private List<String> indices(String query) {
        return host.get("/big/tasks?" + query).findValuesAsText("index");
    }
}
