package io.moorage.master.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.link.PluginTraits;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KindReaderTest {
    @Test
    void shouldReadALongListInSmallRequests() throws IOException {
        var ids = IntStream.rangeClosed(0, KindReader.ROWS_PER_REQUEST)
                .mapToObj(i -> "w" + i)
                .toList();
        var sizes = new ArrayList<Integer>();
        var reader = new KindReader("crew", PluginTraits.NONE, request -> {
            var json = JsonText.object();
            var wanted = request.query().getOrDefault("id", List.of());
            sizes.add(wanted.size());
            ids.forEach(json.putArray("ids")::add);
            wanted.forEach(id -> json.withArrayProperty("workloads").addObject().put("id", id));
            return Answer.json(200, json);
        });

        assertThat(reader.read()).extracting(WorkloadRow::id).isEqualTo(ids);
        assertThat(sizes).containsExactly(0, KindReader.ROWS_PER_REQUEST, 1);
    }

    @Test
    void shouldShareTheEqualPartsOfRowsAndKeepTheirJson() throws IOException {
        var row = "{\"id\":\"%s\",\"resources\":{\"cpus\":1},\"details\":{\"z\":\"same\",\"a\":%d}}";
        var body = Blob.utf8("{\"workloads\":[%s,%s]}".formatted(row.formatted("a", 1), row.formatted("b", 2)));

        var rows = new KindReader("crew", PluginTraits.NONE, request -> new Response(200, Map.of(), body)).read();

        assertThat(rows.get(1).details()).hasToString("{\"z\":\"same\",\"a\":2}");
        assertThat(rows.get(1).details().get("z"))
                .isSameAs(rows.get(0).details().get("z"));
        assertThat(rows.get(1).resources()).isSameAs(rows.get(0).resources());
    }

    @Test
    void shouldCountEveryRowButKeepOnlyTheSamplesThatSomeCallerCanSee() throws IOException {
        var json = JsonText.object();
        var list = json.putArray("workloads");
        IntStream.range(0, WorkloadCensus.SAMPLES_MAX + 5)
                .forEach(i -> list.addObject().put("id", "w" + i));
        list.addObject().put("id", "last").put("role", "shop");

        var census = new KindReader("crew", PluginTraits.NONE, request -> Answer.json(200, json)).count();
        var tenant = new WorkloadCensus();
        tenant.addAll(census, new Role("shop")::equals);

        assertThat(census.size()).isEqualTo(list.size());
        assertThat(census.samples()).hasSize(WorkloadCensus.SAMPLES_MAX + 1);
        assertThat(tenant.size()).isOne();
        assertThat(tenant.samples()).extracting(WorkloadCensus.Sample::id).containsExactly("last");
    }

    @Test
    void shouldAcceptPlainSummariesAndRejectErrors() throws IOException {
        var body = Blob.utf8("{\"workloads\":[{\"id\":\"a\",\"state\":\"FAILED\"}]}");

        assertThat(new KindReader("crew", PluginTraits.NONE, request -> new Response(200, Map.of(), body)).read())
                .extracting(WorkloadRow::status)
                .containsExactly("failed");
        assertThatThrownBy(
                        new KindReader("crew", PluginTraits.NONE, request -> new Response(500, Map.of(), body))::read)
                .hasMessageContaining("status 500");
    }
}
