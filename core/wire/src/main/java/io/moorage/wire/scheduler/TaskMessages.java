package io.moorage.wire.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FetchUri;
import io.moorage.api.Resources;
import io.moorage.api.SharedDirectory;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TerminalSize;
import io.moorage.api.Value.Scalar;
import io.moorage.wire.DiscoveryMessages;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.TerminalMessages;
import io.moorage.wire.WireException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tasks from Mesos' {@code TaskInfo}: commands as processes or in Docker containers. What we do not serve is refused by name, never
 * left out.
 */
final class TaskMessages {

    private TaskMessages() {}

    /** One that can only be refused: it has nothing but its names. */
    static TaskInfo bare(TaskId id, AgentId agentId) {
        return TaskInfo.process(id, "", agentId, Resources.NONE, command(false, "", List.of(), new TreeMap<>()));
    }

    /**
     * The task.
     *
     * @param user as whom it runs; empty for as its agent does
     * @throws WireException with a sentence if it is none, or asks for what there is not
     */
    static TaskInfo read(TaskId id, AgentId agentId, Message task, String user, boolean grouped) throws WireException {
        try {
            if (!grouped && task.has("command") == task.has("executor")) {
                throw new IllegalArgumentException(
                        "Task should have at least one (but not both) of CommandInfo or ExecutorInfo present");
            }

            task.messages("resources").forEach(TaskMessages::requireRepresentable);
            var resources = ResourceMessages.read(task.messages("resources"));
            var runAs = Optional.of(user).filter(named -> !named.isEmpty());
            var builder = TaskInfo.builder(id, agentId);
            SecretMessages.read(task, builder);
            task.message("command")
                    .ifPresent(
                            command -> builder.command(withoutSecrets(command).as(runAs)));
            return builder.name(task.text("name").orElseThrow())
                    .resources(resources)
                    .executor(
                            task.message("executor").isPresent()
                                    ? Optional.of(
                                            executor(task.message("executor").get(), runAs))
                                    : Optional.empty())
                    .data(task.bytes("data")
                            .filter(data -> task.has("executor"))
                            .orElse(Blob.EMPTY))
                    .terminal(terminal(task))
                    .container(ContainerReader.read(task.message("container").map(TaskMessages::withoutShared), runAs))
                    .sharedDirectories(sharedDirectories(task))
                    .healthChecks(task.message("health_check").map(CheckMessages::healthCheck).stream()
                            .toList())
                    .killGracePeriod(gracePeriod(task))
                    .labels(LabelMessages.read(task.message("labels")))
                    .discovery(task.message("discovery").map(DiscoveryMessages::read))
                    .maxCompletionTime(task.message("max_completion_time").map(TaskMessages::completionTime))
                    .check(task.message("check").map(CheckMessages::check))
                    .limits(LimitMessages.read(task.entries("limits"), resources))
                    .build();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    /** As in Mesos, exactly 0 is valid, but any other amount that rounds to 0 is not. */
    private static void requireRepresentable(Message resource) {
        var amount = resource.message("scalar").flatMap(scalar -> scalar.decimal("value"));
        if (amount.isPresent() && amount.get() != 0 && Scalar.of(amount.get()).thousandths() == 0) {
            throw new IllegalArgumentException(
                    "Resource '%s:%s' is invalid: Invalid scalar resource: value <= 0. Request at least 0.001, or omit the resource."
                            .formatted(
                                    resource.text("name").orElseThrow(),
                                    BigDecimal.valueOf(amount.get())
                                            .stripTrailingZeros()
                                            .toPlainString()));
        }
    }

    /** As whom it is to run, if it says so. */
    static Optional<String> user(Message task) {
        return launchedCommand(task).flatMap(command -> command.text("user"));
    }

    /** Between the polite and the final signal. */
    static Optional<Duration> gracePeriod(Message message) {
        return message.message("kill_policy")
                .flatMap(policy -> policy.message("grace_period"))
                .map(TaskMessages::nanoseconds);
    }

    private static Duration completionTime(Message duration) {
        var time = nanoseconds(duration);
        if (time.isNegative()) {
            throw new IllegalArgumentException("Task's 'max_completion_time' must be non-negative");
        }
        return time;
    }

    private static Duration nanoseconds(Message duration) {
        return Duration.ofNanos(duration.number("nanoseconds").orElseThrow());
    }

    static IllegalArgumentException unserved(String what, String instead) {
        return new IllegalArgumentException("Moorage does not support %s for tasks. %s".formatted(what, instead));
    }

    static CommandInfo command(Message command) {
        if (variables(command).anyMatch(SecretMessages::isSecret)) {
            throw unserved("secrets in the environment of a check", "A check inherits the variables of its task.");
        }
        return withoutSecrets(command);
    }

    private static CommandInfo withoutSecrets(Message command) {
        var environment = new TreeMap<String, String>();
        variables(command)
                .filter(variable -> !variable.has("secret"))
                .forEach(variable -> environment.put(
                        variable.text("name").orElseThrow(),
                        variable.text("value").orElse("")));
        return command(
                        command.flag("shell").orElse(true),
                        command.text("value").orElse(""),
                        command.texts("arguments"),
                        environment)
                .fetching(command.messages("uris").stream()
                        .map(uri -> new FetchUri(
                                uri.text("value").orElseThrow(),
                                uri.flag("executable").orElse(false),
                                uri.flag("extract").orElse(true),
                                uri.text("output_file"),
                                uri.flag("cache").orElse(false)))
                        .toList());
    }

    private static CommandInfo command(
            boolean shell, String value, List<String> arguments, TreeMap<String, String> environment) {
        return new CommandInfo(shell, value, arguments, environment);
    }

    static int port(Message message, String field) {
        return Math.toIntExact(message.number(field).orElseThrow());
    }

    /** Returns the command that the agent runs: the task's own or its executor's. */
    private static Optional<Message> launchedCommand(Message task) {
        return task.message("executor")
                .filter(executor -> executor.has("command"))
                .orElse(task)
                .message("command");
    }

    static Stream<Message> variables(Message command) {
        return command.message("environment").stream().flatMap(all -> all.messages("variables").stream());
    }

    private static ExecutorInfo executor(Message executor, Optional<String> user) throws WireException {
        boolean builtIn = executor.text("type").filter("DEFAULT"::equals).isPresent();
        if (builtIn == executor.has("command")) {
            throw new WireException("An executor must have either type DEFAULT or a command.");
        }
        var container = ContainerReader.read(executor.message("container"), user);
        if (builtIn && container.filter(ContainerInfo::mesosImage).isPresent()) {
            throw new WireException("'ExecutorInfo.container.mesos.image' must not be set for 'DEFAULT' executor");
        }
        executor.messages("resources").forEach(TaskMessages::requireRepresentable);
        return new ExecutorInfo(
                builtIn ? ExecutorInfo.Type.DEFAULT : ExecutorInfo.Type.CUSTOM,
                new ExecutorId(CallRules.id(executor, "executor_id").orElseThrow()),
                executor.text("name").orElse(""),
                executor.text("source").orElse(""),
                ResourceMessages.read(executor.messages("resources")),
                builtIn
                        ? CommandInfo.shell("", Map.of())
                        : withoutSecrets(executor.message("command").orElseThrow())
                                .as(user),
                container,
                executor.bytes("data").orElse(Blob.EMPTY),
                executor.message("shutdown_grace_period").map(TaskMessages::nanoseconds),
                LabelMessages.read(executor.message("labels")));
    }

    private static List<SharedDirectory> sharedDirectories(Message task) {
        var shared = new ArrayList<SharedDirectory>();
        for (var volume : task.message("container")
                .map(container -> container.messages("volumes"))
                .orElse(List.of())) {
            parentPath(volume).ifPresent(path -> {
                if (volume.text("mode").filter("RO"::equals).isPresent()) {
                    throw unserved("read-only SANDBOX_PATH volumes", "Use mode RW.");
                }
                shared.add(
                        new SharedDirectory(path, volume.text("container_path").orElseThrow()));
            });
        }
        return shared;
    }

    private static Message withoutShared(Message container) {
        return container.toBuilder()
                .set(
                        "volumes",
                        container.messages("volumes").stream()
                                .filter(volume -> parentPath(volume).isEmpty())
                                .toList())
                .build();
    }

    private static Optional<String> parentPath(Message volume) {
        return volume.message("source")
                .flatMap(source -> source.message("sandbox_path"))
                .filter(path -> path.text("type").filter("PARENT"::equals).isPresent())
                .flatMap(path -> path.text("path"));
    }

    private static Optional<TerminalSize> terminal(Message task) {
        var own = task.message("container").filter(container -> container.has("tty_info"));
        var ofExecutor = task.message("executor").flatMap(executor -> executor.message("container"));
        if (own.filter(container -> container.has("docker") || !task.has("command"))
                        .isPresent()
                || ofExecutor.filter(container -> container.has("tty_info")).isPresent()) {
            throw unserved("'container.tty_info' with Docker or a custom executor", "Remove the field.");
        }
        return own.flatMap(container -> container.message("tty_info")).map(TerminalMessages::read);
    }
}
