package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.moorage.testkit.SchedulerHost;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Lists of services, and the search for a task, must not grow with the instances of other services. */
class ListingCostTest {
    private static final String KIND = "/moorage/v1/workloads/service";
    private static final int MANY = 1_000;

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    ListingCostTest() {
        host.addAgent("a", 64);
    }

    /** A visit starts with a copy of the instances, which takes at least four bytes for each. */
    @Test
    void shouldListAServiceWithoutVisitingItsInstances() {
        run("web", 1);
        var lists = List.of(KIND, KIND + "?view=rows&id=/web", KIND + "?view=tasks&task=other");
        var few = lists.stream().map(this::allocatedBytes).toList();

        run("web", MANY);

        assertThat(host.get(KIND).at("/workloads/0/columns/RUNNING").asText()).isEqualTo(MANY + "/" + MANY);
        for (int i = 0; i < lists.size(); i++) {
            assertThat(allocatedBytes(lists.get(i))).as(lists.get(i)).isLessThan(few.get(i) + 2 * MANY);
        }
    }

    @Test
    void shouldReturnOnlyTheTasksThatATextAbbreviates() {
        run("web", 2);
        run("web2", 1);
        var id = tasks("web.").getFirst();

        assertThat(tasks("")).hasSize(3);
        assertThat(tasks("web")).hasSize(3);
        assertThat(tasks("web.")).hasSize(2);
        assertThat(tasks(id)).containsExactly(id);
        assertThat(tasks(id.replace(".instance-", "."))).containsExactly(id);
        assertThat(tasks("other")).isEmpty();
    }

    @Test
    void shouldEndASearchThatMatchesManyTasks() {
        run("web", 100);
        run("web2", 1);

        assertThat(tasks("web")).hasSize(100);
        assertThat(tasks("")).hasSize(101);
    }

    private List<String> tasks(String start) {
        return host.get(KIND + "?view=tasks&task=" + start).findValuesAsText("id");
    }

    private long allocatedBytes(String path) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return LongStream.range(0, 5)
                .map(attempt -> {
                    long before = threads.getCurrentThreadAllocatedBytes();
                    host.get(path);
                    return threads.getCurrentThreadAllocatedBytes() - before;
                })
                .min()
                .orElseThrow();
    }

    private void run(String id, int instances) {
        var app =
                "{'cmd': 'serve', 'cpus': 0.01, 'mem': 1, 'portDefinitions': [], 'instances': %d}".formatted(instances);
        var response = host.request("PUT", "/v2/apps/" + id, app);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        host.settle(30);
    }
}
