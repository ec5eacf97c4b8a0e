package io.moorage.agent.runtime.launch;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.task.TaskPreparation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of one stage, which prepare a container together. */
final class StageRun {
    private static final Logger LOG = LoggerFactory.getLogger(StageRun.class);

    private final List<StepContext> steps;
    private final LaunchPipeline.Timing timing;
    private final List<Thread> threads = new ArrayList<>();
    private final CompletableFuture<Boolean> failed = new CompletableFuture<>();

    StageRun(List<StepContext> steps, LaunchPipeline.Timing timing) {
        this.steps = steps;
        this.timing = timing;
    }

    /**
     * Returns the container with the steps' changes. After an exception, the steps have been interrupted and given time to return.
     *
     * @param killed completes when the launch is to be given up
     * @throws CancellationException after a kill
     */
    ContainerConfig run(ContainerConfig config, CompletableFuture<Integer> killed, Consumer<String> reports)
            throws IOException {
        for (var one : steps) {
            if (!one.step.ifInstant(() -> {
                one.prepare();
                return true;
            })) {
                threads.add(one.step.threads().name("step-" + one.step.name()).start(one::prepare));
            }
        }
        if (!threads.isEmpty()) {
            try {
                await(killed, reports);
            } finally {
                threads.forEach(Thread::interrupt);
                LaunchPipeline.completes(all(), timing.interruptGrace());
            }
        }
        throwFailure();
        var changed = config;
        for (var one : steps) {
            changed = one.result.resultNow().apply(changed);
        }
        return changed;
    }

    private void await(CompletableFuture<Integer> killed, Consumer<String> reports) throws IOException {
        var over = CompletableFuture.anyOf(failed, killed, all());
        for (var one : steps) {
            var unused = one.result.whenComplete((change, failure) -> {
                if (failure != null) {
                    failed.complete(true);
                }
            });
        }
        long start = System.nanoTime();
        for (var pause = timing.firstReport();
                !LaunchPipeline.completes(over, pause);
                pause = timing.reportInterval()) {
            var waiting = steps.stream().filter(one -> !one.result.isDone()).toList();
            for (var one : waiting) {
                var limit = one.step.timeLimit().filter(time -> System.nanoTime() - start > time.toNanos());
                if (limit.isPresent()) {
                    throw new IOException("step '%s' took more than %d s. Its last report was: %s"
                            .formatted(one.step.name(), limit.get().toSeconds(), one.progress()));
                }
            }
            if (!waiting.isEmpty()) {
                reports.accept(TaskPreparation.message(
                        waiting.stream().map(one -> one.step.name()).toList(),
                        waiting.stream().map(StepContext::progress).collect(Collectors.joining(" "))));
            }
        }
        if (killed.isDone()) {
            throw new CancellationException();
        }
        // The interrupt makes the other steps fail too.
        throwFailure();
    }

    private CompletableFuture<Void> all() {
        return CompletableFuture.allOf(steps.stream().map(one -> one.result).toArray(CompletableFuture<?>[]::new));
    }

    private void throwFailure() throws IOException {
        for (var one : steps) {
            if (one.result.isCompletedExceptionally()) {
                var cause = one.result.exceptionNow();
                throw switch (cause) {
                    case IOException known -> known;
                    case IllegalArgumentException invalid -> new IOException(invalid.getMessage(), invalid);
                    default -> {
                        LOG.warn(
                                "Step '{}' threw for container '{}'.",
                                one.step.name(),
                                one.id().value(),
                                cause);
                        yield new IOException("step '%s' failed: %s".formatted(one.step.name(), cause), cause);
                    }
                };
            }
        }
    }
}
