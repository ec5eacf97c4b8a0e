package io.moorage.plugin.gce;

import com.google.api.services.compute.Compute;
import com.google.api.services.compute.model.Instance;
import com.google.api.services.compute.model.Operation;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The requests to one zone of one project. */
record ZoneClient(Compute compute, String project, String zone) {
    static final int PAGES_MAX = 200;

    /** Leaves out the metadata, which holds join tokens. */
    private static final String FIELDS = "name,status,statusMessage,labels";

    private static final Duration POLL_FIRST = Duration.ofMillis(20);
    private static final Duration POLL_MAX = Duration.ofSeconds(3);

    Optional<Instance> get(String name) throws IOException {
        try {
            return Optional.of(compute.instances()
                    .get(project, zone, name)
                    .setFields(FIELDS)
                    .execute());
        } catch (IOException e) {
            if (Failures.hasStatus(e, 404)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns all pages. A filtered page may be empty although more follow. */
    List<Instance> list(String filter) throws IOException {
        var instances = new ArrayList<Instance>();
        var request = compute.instances()
                .list(project, zone)
                .setFilter(filter)
                .setFields("nextPageToken,items(%s)".formatted(FIELDS));
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            var page = request.execute();
            instances.addAll(Objects.requireNonNullElse(page.getItems(), List.of()));
            if (Objects.toString(page.getNextPageToken(), "").isEmpty()) {
                return instances;
            }
            request.setPageToken(page.getNextPageToken());
        }
        throw new IOException("The list has more than %d pages.".formatted(PAGES_MAX));
    }

    Operation insert(Instance instance, String requestId) throws IOException {
        return compute.instances()
                .insert(project, zone, instance)
                .setRequestId(requestId)
                .execute();
    }

    Operation delete(String name) throws IOException {
        return compute.instances().delete(project, zone, name).execute();
    }

    /** Returns the operation when it is done or the time is up. The API's own wait could outlast the provider's timeout. */
    Operation await(Operation started, Duration patience) throws IOException {
        long start = System.nanoTime();
        var operation = started;
        for (var pause = POLL_FIRST;
                !isDone(operation) && System.nanoTime() - start < patience.toNanos();
                pause = pause.multipliedBy(4)) {
            pause = pause.compareTo(POLL_MAX) < 0 ? pause : POLL_MAX;
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("The call was interrupted.");
            }
            operation = compute.zoneOperations()
                    .get(project, zone, started.getName())
                    .execute();
        }
        return operation;
    }

    static boolean isDone(Operation operation) {
        return "DONE".equals(operation.getStatus());
    }
}
