package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Response;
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
        var reader = new KindReader("crew", request -> {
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
    void shouldAcceptPlainSummariesAndRejectErrors() throws IOException {
        var body = Blob.utf8("{\"workloads\":[{\"id\":\"a\",\"state\":\"FAILED\"}]}");

        assertThat(new KindReader("crew", request -> new Response(200, Map.of(), body)).read())
                .extracting(WorkloadRow::status)
                .containsExactly("failed");
        assertThatThrownBy(new KindReader("crew", request -> new Response(500, Map.of(), body))::read)
                .hasMessageContaining("status 500");
    }
}
