package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.FileTree;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.StepDirectories;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskStep;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.isolation.PreparationStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of plugins, of which a task gets those that it names. A long preparation does not keep its plugin from being replaced, and
 * the version that is current at the task's end cleans up.
 */
final class PluginSteps implements LaunchStep {
    private static final Logger LOG = LoggerFactory.getLogger(PluginSteps.class);
    private static final int PROGRESS_LENGTH_MAX = 300;

    private final AgentExtensions extensions;
    private final CompletableFuture<?> recovered;
    private final StepDirectories directories;

    /** Takes a future that completes when the extensions have recovered. */
    PluginSteps(AgentExtensions extensions, CompletableFuture<?> recovered) {
        this.extensions = extensions;
        this.recovered = recovered;
        this.directories = StepDirectories.in(extensions.directory().resolveSibling(""));
    }

    @Override
    public String name() {
        return "plugins";
    }

    @Override
    public List<LaunchStep> select(ContainerConfig config) {
        var requests = TaskSettings.of(config.task()).steps();
        return IntStream.range(0, requests.size())
                .<LaunchStep>mapToObj(index -> new Requested(this, requests.get(index), index))
                .toList();
    }

    @Override
    public void recover(List<StepContext> known) {
        known.forEach(context -> extensions.stepUsers().put(context, context.config()));
        var kept = known.stream().map(context -> context.id().value() + ".").toList();
        var root = directories.root();
        var left = Stream.ofNullable(root.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> kept.stream().noneMatch(name::startsWith))
                .toList();
        left.forEach(name -> Thread.startVirtualThread(() -> FileTree.delete(root.resolve(name))));
    }

    /** One entry of a task's field {@code prepare}. */
    private record Requested(PluginSteps all, TaskStep request, int index) implements LaunchStep {
        @Override
        public String name() {
            return request.name();
        }

        @Override
        public Optional<Duration> timeLimit() {
            return Optional.of(all.extensions
                    .active()
                    .step(name())
                    .map(OpenStep::timeLimit)
                    .orElse(Duration.ZERO));
        }

        /** A plugin that spins must not hold a carrier of virtual threads. */
        @Override
        public Thread.Builder threads() {
            return Thread.ofPlatform().daemon();
        }

        private Path directory(StepContext context) {
            return all.directories.of(context.id(), index);
        }

        @Override
        public Change prepare(StepContext context) throws IOException, InterruptedException {
            all.recovered.join();
            OpenStep open;
            try (var held = all.extensions.hold()) {
                open = held.active()
                        .step(name())
                        .orElseThrow(() -> new IOException("this agent has no step '%s'".formatted(name())));
                all.extensions.stepUsers().put(context, context.config());
            }
            open.permits().acquire();
            try {
                Thread.currentThread()
                        .setContextClassLoader(open.step().getClass().getClassLoader());
                var result = Objects.requireNonNull(open.step().prepare(task(open, context)), "the result is null");
                result.mounts().forEach(mount -> HostVolumes.existing(Path.of(mount.hostPath())));
                LaunchPreparation.validateVariables(result.variables());
                return config -> apply(result, config);
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException("step '%s' failed: %.1000s".formatted(name(), e.getMessage()), e);
            } finally {
                open.permits().release();
            }
        }

        private PreparationStep.Task task(OpenStep open, StepContext context) throws IOException {
            request.problem(open.fields()).ifPresent(problem -> {
                throw new IllegalArgumentException(problem);
            });
            var values = new TreeMap<>(request.values());
            open.fields()
                    .forEach(field -> field.defaultValue().ifPresent(value -> values.putIfAbsent(field.name(), value)));
            Files.setPosixFilePermissions(
                    Files.createDirectories(all.directories.root()), PosixFilePermissions.fromString("rwx------"));
            return new PreparationStep.Task(
                    context.config(),
                    values,
                    Files.createDirectory(directory(context)).toString(),
                    text -> {
                        var line = text.substring(0, Math.min(text.length(), PROGRESS_LENGTH_MAX))
                                .replaceAll("[\\p{Cc}\\p{Cs}]", " ");
                        context.progress(() -> line);
                    });
        }

        private static ContainerConfig apply(PreparationStep.Result result, ContainerConfig config) {
            var environment = new TreeMap<>(config.environment());
            environment.putAll(result.variables());
            environment.replaceAll(
                    (name, value) -> config.task().command().environment().containsKey(name)
                            ? config.environment().getOrDefault(name, value)
                            : value);
            var volumes = result.mounts().stream()
                    .map(mount -> new ContainerInfo.Volume(mount.hostPath(), mount.containerPath(), mount.readOnly()))
                    .toList();
            return config.withEnvironment(environment)
                    .withTask(volumes.isEmpty() ? config.task() : HostVolumes.added(config.task(), volumes));
        }

        @Override
        public ContainerEvent ended(StepContext context, ContainerEvent event) {
            all.recovered.join();
            try (var held = all.extensions.hold()) {
                all.extensions.stepUsers().remove(context);
                var open = held.active().step(name());
                if (open.isPresent()) {
                    open.get().guarded().run("cleanup", () -> open.get().step().cleanup(context.id()));
                }
            } catch (ExtensionException e) {
                LOG.error("Container '{}': {}.", context.id().value(), e.getMessage(), e);
            }
            FileTree.delete(directory(context));
            return event;
        }
    }
}
