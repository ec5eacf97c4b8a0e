package io.moorage.agent.runtime.extension;

import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.resource.ResourceType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An extension whose methods run on its own threads, with a timeout. Thread-safe. */
final class GuardedExtension {
    /** Bounds the threads that an extension can leak by ignoring interrupts. */
    static final int THREADS_MAX = 64;

    private static final Set<Class<?>> SPI = Set.of(AgentExtension.class, Isolator.class, ResourceType.class);
    private static final Logger LOG = LoggerFactory.getLogger(GuardedExtension.class);

    private final AgentExtension extension;
    private final Duration timeout;
    private final Semaphore permits = new Semaphore(THREADS_MAX, true);
    private final ExecutorService threads;
    private volatile Set<String> overridden = Set.of();
    private volatile boolean dropsPrivileges;
    private volatile boolean enforcesVariables;
    private volatile String name;

    GuardedExtension(AgentExtension extension, Duration timeout) {
        this.extension = extension;
        this.timeout = timeout;
        this.name = extension.getClass().getName();
        this.threads = Executors.newCachedThreadPool(work -> {
            var thread = Thread.ofPlatform().daemon().name("extension-" + name).unstarted(work);
            thread.setContextClassLoader(extension.getClass().getClassLoader());
            return thread;
        });
    }

    void open(ExtensionContext context) throws ExtensionException {
        run("open", () -> extension.open(context));
        name = call("name", extension::name);
        overridden = call(
                "open",
                () -> Stream.of(extension.getClass().getMethods())
                        .filter(method -> !SPI.contains(method.getDeclaringClass()))
                        .map(Method::getName)
                        .collect(Collectors.toSet()));
        dropsPrivileges = extension instanceof Isolator isolator && call("dropsPrivileges", isolator::dropsPrivileges);
        enforcesVariables = extension instanceof ResourceType
                || (extension instanceof Isolator isolator && call("enforcesVariables", isolator::enforcesVariables));
    }

    /** Returns whether the extension implements an SPI method. Skipping the others saves two thread switches each. */
    boolean overrides(String method) {
        return overridden.contains(method);
    }

    boolean dropsPrivileges() {
        return dropsPrivileges;
    }

    boolean enforcesVariables() {
        return enforcesVariables;
    }

    Isolator isolator() {
        return (Isolator) extension;
    }

    ResourceType resourceType() {
        return (ResourceType) extension;
    }

    String name() {
        return name;
    }

    AgentExtension extension() {
        return extension;
    }

    void run(String method, Runnable body) throws ExtensionException {
        call(method, () -> {
            body.run();
            return true;
        });
    }

    <T> T call(String method, Supplier<T> body) throws ExtensionException {
        return call(method, timeout, body);
    }

    <T> T call(String method, Duration timeoutMax, Supplier<T> body) throws ExtensionException {
        var limit = timeoutMax.compareTo(timeout) < 0 ? timeoutMax : timeout;
        var task = new FutureTask<T>(() -> Objects.requireNonNull(body.get(), "the result is null"));
        var running = new Semaphore(1);
        try {
            if (!permits.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ExtensionException("%s is blocked in %d earlier calls".formatted(this, THREADS_MAX));
            }
            threads.execute(() -> {
                running.acquireUninterruptibly();
                task.run();
                running.release();
                permits.release();
            });
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new ExtensionException("%s failed in %s(): %s".formatted(this, method, e.getCause()), e);
        } catch (TimeoutException e) {
            throw new ExtensionException(
                    "%s did not return from %s() within %d ms".formatted(this, method, limit.toMillis()), e);
        } catch (RejectedExecutionException e) {
            permits.release();
            throw new ExtensionException("%s is closed".formatted(this), e);
        } catch (InterruptedException e) {
            task.cancel(true);
            awaitReturn(running);
            Thread.currentThread().interrupt();
            throw new ExtensionException("%s was interrupted in %s()".formatted(this, method), e);
        } finally {
            task.cancel(true);
        }
    }

    /** Gives an interrupted call time to return, so that the cleanup which follows does not overtake it. */
    private void awaitReturn(Semaphore running) {
        try {
            if (running.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                running.release();
            }
        } catch (InterruptedException again) {
            Thread.currentThread().interrupt();
        }
    }

    void close() {
        try {
            run("close", extension::close);
        } catch (ExtensionException e) {
            LOG.warn("Cannot close an extension: {}.", e.getMessage(), e);
        }
        threads.shutdownNow();
    }

    @Override
    public String toString() {
        var kind = switch (extension) {
            case Isolator isolator -> "isolator";
            case PreparationStep step -> "step";
            case ResourceEstimator estimator -> "estimator";
            case QosController controller -> "QoS controller";
            case ResourceType type -> "resource type";
            default -> "extension";
        };
        return "%s '%s'".formatted(kind, name);
    }
}
