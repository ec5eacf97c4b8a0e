package io.moorage.benchmarks.serve;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One step from the load of one instance to that of ten. An instance counts as ready when it first handles a request, which needs
 * no report from either system. Each client sends its next request once it has the last response.
 */
final class LoadStep {
    static final int CONCURRENCY = 2;
    static final int INSTANCES = 10;

    /** Requests mostly wait, so that ten instances fit on a small host, and the CPUs are free for their starts. */
    static final Duration HOLD = Duration.ofMillis(500);

    private static final Duration BASE_LOAD = Duration.ofSeconds(2);

    private final ModelClient client;
    private final String url;
    private final Set<Long> processes = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Long> lastReady = new CompletableFuture<>();
    private final List<Thread> clients = new ArrayList<>();

    /**
     * @param nanos from the step until the last instance begins its first request
     * @param instancesBefore more than 1 if the system added an instance for the base load, which is a head start
     */
    record Result(long nanos, int instancesBefore) {}

    private LoadStep(ModelClient client, String url) {
        this.client = client;
        this.url = url;
    }

    static Result time(ModelClient client, Deployment deployment) throws IOException, InterruptedException {
        deployment.awaitInstances(1);
        var step = new LoadStep(client, deployment.url());
        try {
            step.addClients(CONCURRENCY);
            Thread.sleep(BASE_LOAD);
            int before = deployment.instances().count();
            long start = System.nanoTime();
            step.addClients(CONCURRENCY * (INSTANCES - 1));
            return new Result(step.lastReady.get(Polling.WAIT_MAX.toSeconds(), TimeUnit.SECONDS) - start, before);
        } catch (ExecutionException e) {
            throw new IOException("A request failed during the step: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException("Only %d of %d instances responded.".formatted(step.processes.size(), INSTANCES), e);
        } finally {
            step.lastReady.cancel(false);
            for (var thread : step.clients) {
                thread.join();
            }
        }
    }

    private void addClients(int count) {
        for (int i = 0; i < count; i++) {
            clients.add(Thread.ofVirtual().start(this::sendRequests));
        }
    }

    private void sendRequests() {
        try {
            while (!lastReady.isDone()) {
                processes.add(client.request(url, HOLD));
                if (processes.size() >= INSTANCES) {
                    lastReady.complete(System.nanoTime() - HOLD.toNanos());
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            lastReady.completeExceptionally(e);
        }
    }
}
