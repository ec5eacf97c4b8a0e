package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Creates apps through all masters in turn, and records which were acknowledged. */
final class WriteLoad implements AutoCloseable {
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final ProcessCluster cluster;
    private final ScheduledFuture<?> writing;
    private int count;

    WriteLoad(ProcessCluster cluster, List<String> masters) {
        this.cluster = cluster;
        writing = thread.scheduleWithFixedDelay(
                () -> write(masters.get(count++ % masters.size())), 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Asserts that writes continue and that none was lost. */
    void verify() throws IOException, InterruptedException {
        int before = acknowledged.size();
        ProcessCluster.AWAIT.untilAsserted(
                "more writes are acknowledged", () -> assertThat(acknowledged).hasSizeGreaterThan(before + 5));
        var expected = List.copyOf(acknowledged);
        assertThat(cluster.get("/v2/apps").findValuesAsText("id")).containsAll(expected);
        assertThat(errors).isEmpty();
    }

    private void write(String master) {
        var id = "/load-" + count;
        try {
            var response = cluster.request(master, "PUT", "/v2/apps" + id, "{\"cmd\":\"true\",\"instances\":0}");
            switch (response.statusCode()) {
                case 200, 201 -> acknowledged.add(id);
                case 503 -> {}
                default -> errors.add(response + " " + response.body());
            }
        } catch (IOException down) {
            // The outcome is unknown.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        writing.cancel(true);
        thread.close();
    }
}
