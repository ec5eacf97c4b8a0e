package io.moorage.master.providers;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.engine.change.SecretId;
import io.moorage.hosting.PluginFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Performs calls to node providers. Each has its own thread, so a hung provider delays only its own pools. Thread-safe.
 *
 * <p>A replaced provider zip stays in memory until the master stops.
 */
public final class NodeProviders implements AutoCloseable {
    static final int MACHINES_MAX = 10_000;

    /** Includes the threads of calls that timed out and ignore the interrupt. */
    static final int THREADS_MAX = 256;

    private final Providers providers;
    private final SecretValues secrets;
    private final AgentArguments arguments;
    private final Duration timeout;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            THREADS_MAX,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("node-provider-", 0).factory());

    /** Finds a provider by its name. */
    public interface Providers {
        NodeProvider find(String name) throws ProviderException;
    }

    /** Reads the value of a secret. */
    public interface SecretValues {
        Blob read(SecretId id) throws IOException;
    }

    public NodeProviders(Providers providers, SecretValues secrets, AgentArguments arguments, Duration timeout) {
        this.providers = providers;
        this.secrets = secrets;
        this.arguments = arguments;
        this.timeout = timeout;
    }

    /** Starts a call. Does not block. The result always completes normally, unless the caller cancels it. */
    public CompletableFuture<IoEvent> call(ClusterId cluster, IoCall.CallProvider call) {
        var result = new CompletableFuture<IoEvent>();
        try {
            var running = threads.submit(() -> result.complete(respond(tag(cluster), call)));
            var timedOut = new IoEvent.ProviderFailed(
                    call.id(),
                    ProviderException.Kind.UNKNOWN,
                    "The provider did not respond within %d s.".formatted(timeout.toSeconds()));
            // A copy, so that the timeout still interrupts a call whose caller has cancelled the result.
            return result.completeOnTimeout(timedOut, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((event, never) -> {
                        if (timedOut.equals(event)) {
                            running.cancel(true);
                        }
                    })
                    .copy();
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(new IoEvent.ProviderFailed(
                    call.id(),
                    ProviderException.Kind.THROTTLED,
                    "%d calls to providers have not returned.".formatted(THREADS_MAX)));
        }
    }

    /** Returns the second half of the ID, which a restore keeps; see {@link ClusterLineage}. */
    static String tag(ClusterId cluster) {
        return HexFormat.of().toHexDigits(UUID.fromString(cluster.value()).getLeastSignificantBits());
    }

    private IoEvent respond(String cluster, IoCall.CallProvider call) {
        var filter = new MessageFilter();
        try {
            var provider = providers.find(call.account().provider());
            var context = new ProviderContext(cluster, call.account().pool(), settings(call.account(), filter));
            Thread.currentThread().setContextClassLoader(provider.getClass().getClassLoader());
            var machines = perform(provider, context, call.call());
            if (machines.size() > MACHINES_MAX) {
                throw new ProviderException(
                        ProviderException.Kind.UNKNOWN,
                        "The provider listed %d machines (limit %d).".formatted(machines.size(), MACHINES_MAX));
            }
            return new IoEvent.ProviderResponded(
                    call.id(),
                    machines.stream()
                            .map(machine -> new Machine(
                                    machine.id(),
                                    filter.apply(machine.providerId()),
                                    machine.state(),
                                    filter.apply(machine.reason())))
                            .toList());
        } catch (ProviderException e) {
            return new IoEvent.ProviderFailed(call.id(), e.kind(), filter.apply(String.valueOf(e.getMessage())));
        } catch (Throwable e) {
            // Not logged with its trace, whose messages may quote a secret.
            return new IoEvent.ProviderFailed(
                    call.id(),
                    ProviderException.Kind.UNKNOWN,
                    filter.apply("The provider failed: " + PluginFailure.sentence(e)));
        }
    }

    private Map<String, String> settings(ProviderAccount account, MessageFilter filter) throws ProviderException {
        var settings = new HashMap<>(account.settings());
        for (var secret : account.secrets().entrySet()) {
            try {
                var value = secrets.read(new SecretId(account.role(), secret.getValue()))
                        .toUtf8();
                filter.hide(value);
                settings.put(secret.getKey(), value);
            } catch (IOException | IllegalArgumentException e) {
                throw new ProviderException(
                        ProviderException.Kind.REJECTED,
                        "Cannot read secret '%s' of role '%s': %s."
                                .formatted(secret.getValue(), account.role().value(), e.getMessage()),
                        e);
            }
        }
        return settings;
    }

    private List<Machine> perform(NodeProvider provider, ProviderContext context, ProviderCall call)
            throws ProviderException {
        return switch (call) {
            case ProviderCall.CheckSettings check -> {
                var problems = provider.check(context, check.types());
                if (!problems.isEmpty()) {
                    throw new ProviderException(ProviderException.Kind.REJECTED, String.join(" ", problems));
                }
                arguments.masters(provider.reachesLoopback());
                yield List.of();
            }
            case ProviderCall.CreateMachine create -> List.of(create(provider, context, create));
            case ProviderCall.ListMachines list -> provider.list(context);
            case ProviderCall.DeleteMachine delete -> {
                provider.delete(context, delete.machineId());
                yield List.of();
            }
        };
    }

    private Machine create(NodeProvider provider, ProviderContext context, ProviderCall.CreateMachine call)
            throws ProviderException {
        var agent = arguments.of(context.cluster(), call, provider);
        var machine = provider.create(
                context,
                new MachineRequest(
                        call.machineId(),
                        call.type(),
                        agent,
                        arguments.installScript(agent, ProgramFiles.ofThisProcess())));
        if (!machine.id().equals(call.machineId())) {
            throw new ProviderException(
                    ProviderException.Kind.UNKNOWN,
                    "The provider returned machine '%s' instead of '%s'.".formatted(machine.id(), call.machineId()));
        }
        return machine;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
