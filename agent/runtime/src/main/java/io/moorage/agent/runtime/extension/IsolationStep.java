package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.Turns;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step that calls the isolators and resource types of plugins. Without any, it does not block.
 *
 * <p>Neither {@code moor down} nor the removal of a plugin calls an isolator's {@code cleanup}. Its next
 * {@code recover} must clean up.
 */
final class IsolationStep implements LaunchStep {
    private static final Logger LOG = LoggerFactory.getLogger(IsolationStep.class);

    private final PluginIsolation plugins;
    private final AgentExtensions extensions;
    private final Turns poller = new Turns("isolator-polls");

    private interface Work<T> {
        T on(IsolatedContainer container, ActiveExtensions active);
    }

    IsolationStep(PluginIsolation plugins, AgentExtensions extensions) {
        this.plugins = plugins;
        this.extensions = extensions;
    }

    @Override
    public String name() {
        return "isolation";
    }

    @Override
    public boolean ifInstant(BooleanSupplier work) {
        return plugins.recovered().isDone() && extensions.useIfEmpty(work);
    }

    @Override
    public void recover(List<StepContext> known) {
        known.forEach(context -> plugins.add(context).recover());
        plugins.recoverIsolators();
        poller.post(this::poll);
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        context.progress(() -> "Waiting for the agent's isolators.");
        plugins.recovered().join();
        var container = plugins.add(context);
        // A pull can take minutes, and must not keep plugins from being replaced.
        boolean asked = context.config().hasImage() && !extensions.useIfEmpty(() -> true);
        var user = asked ? imageUser(context) : Optional.<UserIds>empty();
        try (var held = extensions.hold()) {
            boolean installedJustNow =
                    !asked && context.config().hasImage() && !held.active().isEmpty();
            plugins.prepare(container, held.active(), installedJustNow ? imageUser(context) : user);
        } catch (ExtensionException e) {
            if (e.getCause() instanceof ExecutionException thrown) {
                LOG.warn("An extension threw for container '{}'.", context.id().value(), thrown.getCause());
            }
            throw new IOException(e.getMessage(), e);
        }
        return config -> container.enforcedConfig();
    }

    private static Optional<UserIds> imageUser(StepContext context) throws IOException, InterruptedException {
        try {
            return StepContext.onPlatformThread(
                    () -> context.pipeline().userOf(context.config(), message -> context.progress(() -> message)));
        } catch (IllegalStateException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } finally {
            context.progress(() -> "Waiting for the agent's isolators.");
        }
    }

    @Override
    public ContainerEvent.Started started(StepContext context, ContainerEvent.Started event) {
        return call(context, (container, active) -> container.started(active, event))
                .orElse(event);
    }

    @Override
    public ContainerConfig resize(StepContext context, ContainerConfig resized) {
        return call(context, (container, active) -> container.resize(active, resized))
                .orElse(resized);
    }

    @Override
    public ExecRequest enter(StepContext context, ExecRequest request) throws IOException {
        var container = plugins.find(context.id())
                .filter(found -> found.pid() != 0)
                .orElseThrow(() -> new IOException("the container is not running, or has not been recovered yet"));
        var argv = new ArrayList<>(container.execWrapper());
        argv.addAll(request.argv());
        return new ExecRequest(argv, container.variables().removeFrom(request.environment()), request.terminal());
    }

    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) {
        try {
            return call(context, (container, active) -> container.terminated(active, event))
                    .orElse(event);
        } finally {
            plugins.remove(context.id());
        }
    }

    private void poll() {
        if (extensions.needsPolling()) {
            plugins.live()
                    .map(IsolatedContainer::context)
                    .forEach(context -> context.whenIdle(() -> call(context, (container, active) -> {
                        container.poll(active);
                        return true;
                    })));
        }
        poller.later(extensions.pollInterval(), this::poll);
    }

    private <T> Optional<T> call(StepContext context, Work<T> work) {
        plugins.recovered().join();
        return plugins.find(context.id()).map(container -> {
            try (var held = extensions.hold()) {
                return work.on(container, held.active());
            } finally {
                if (container.mustBeKilled()) {
                    context.kill();
                }
            }
        });
    }

    @Override
    public void close() {
        poller.close();
    }
}
