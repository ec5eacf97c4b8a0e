package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.fetch.LocalAddresses;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.agent.runtime.launch.StepFailedException;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.UrlPattern;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step that installs a task's Python environment. The first task that needs one installs it, and the others wait and share the
 * result, also a failure. If that task is killed, the next one takes over.
 */
final class PythonStep implements LaunchStep {
    private static final Logger LOG = LoggerFactory.getLogger(PythonStep.class);
    private static final Duration INSTALL_MAX = Duration.ofHours(1);
    private static final Duration KILL_MAX = Duration.ofSeconds(30);
    private static final String FAILURE = "Cannot install the Python environment: ";

    private final EnvironmentCache cache;
    private final PythonTools tools;
    private final HostUsers users;
    private final Function<ContainerId, Optional<HostGrants>> grants;

    PythonStep(
            EnvironmentCache cache,
            PythonTools tools,
            HostUsers users,
            Function<ContainerId, Optional<HostGrants>> grants) {
        this.cache = cache;
        this.tools = tools;
        this.users = users;
        this.grants = grants;
    }

    @Override
    public String name() {
        return "python";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return config.task().python().isPresent() && !config.hasImage();
    }

    @Override
    public Optional<Duration> timeLimit() {
        return Optional.of(INSTALL_MAX);
    }

    @Override
    public void recover(List<StepContext> known) {
        cache.recover(known.stream()
                .collect(Collectors.toMap(StepContext::id, one -> PythonEnvironments.directoryOf(one.config()))));
    }

    @Override
    public Change prepare(StepContext context) throws IOException, InterruptedException {
        context.progress(() -> "Installing the Python environment.");
        var environment = PythonEnvironments.directoryOf(context.config());
        cache.retain(context.id(), environment);
        try {
            cache.provide(environment, () -> install(context, environment));
        } catch (IOException | RuntimeException e) {
            throw new StepFailedException(FAILURE + e.getMessage(), e);
        }
        return this::withTool;
    }

    /** A trial's result is its exit code, and its stderr has the cause. */
    @Override
    public ContainerEvent ended(StepContext context, ContainerEvent event) {
        cache.unpin(context.id());
        return event instanceof ContainerEvent.Failed failed
                        && failed.sentence().startsWith(FAILURE)
                        && context.config().environment().containsKey(PythonEnvironment.TRIAL_VARIABLE)
                ? new ContainerEvent.Exited(
                        context.id(), new ExitStatus.Exited(1), "The Python environment could not be installed.")
                : event;
    }

    /** Clients resolve requirements in an environment without packages. */
    private ContainerConfig withTool(ContainerConfig config) throws IOException {
        if (config.task().python().orElseThrow().lock().isPresent()) {
            return config;
        }
        var variables = new TreeMap<>(config.environment());
        variables.put(PythonTools.VARIABLE, tools.script().toString());
        return withLocalUrls(config.withEnvironment(variables));
    }

    private ContainerConfig withLocalUrls(ContainerConfig config) {
        var variables = new TreeMap<>(config.environment());
        LocalAddresses.of(grants.apply(config.containerId()), InetAddress::getAllByName)
                .ifPresent(limits -> variables.put(
                        PythonTools.LOCAL_URLS,
                        limits.grants().stream().map(UrlPattern::text).collect(Collectors.joining(" "))));
        return config.withEnvironment(variables);
    }

    private void install(StepContext context, Path environment) throws IOException, InterruptedException {
        var task = context.config().task();
        var user = users.of(task);
        var script = tools.script();
        var sandbox = cache.temporary();
        var container = InstallContainer.of(withLocalUrls(context.config()), sandbox, script);
        var installation = new Installation(container, user);
        try {
            LOG.info(
                    "Installing the Python environment '{}' for task '{}'.",
                    environment,
                    task.taskId().value());
            context.pipeline().launch(container, installation::on);
            installation.awaitSuccess();
            cache.add(sandbox.resolve(InstallContainer.RESULT), user, environment);
        } finally {
            Thread.ofVirtual().name("python-cleanup").start(() -> cleanUp(context.pipeline(), container, installation));
        }
    }

    private void cleanUp(LaunchPipeline pipeline, ContainerConfig container, Installation installation) {
        try {
            pipeline.signal(container.containerId(), LaunchPipeline.SIGKILL);
            installation.awaitEnd(KILL_MAX);
            pipeline.remove(container.containerId());
            cache.discard(Path.of(container.sandbox()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
