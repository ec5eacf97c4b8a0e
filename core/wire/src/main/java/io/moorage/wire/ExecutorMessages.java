package io.moorage.wire;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Converts executors and their commands to Mesos messages. */
public final class ExecutorMessages {
    private ExecutorMessages() {}

    /** Describes an executor for operators, without its environment, URIs and data, which may contain credentials. */
    public static Message.Builder summary(FrameworkId frameworkId, ExecutorInfo info, ResourceMessages.Form form) {
        return newMessage("ExecutorInfo")
                .set("type", info.type().name())
                .set(
                        "command",
                        Optional.of(info.command())
                                .filter(command -> !command.value().isEmpty())
                                .map(ExecutorMessages::commandLine))
                .set("executor_id", StatusMessages.id("ExecutorID", info.executorId()))
                .set("framework_id", StatusMessages.id("FrameworkID", frameworkId))
                .set("container", info.container().map(ContainerMessages::summary))
                .set("resources", ResourceMessages.write(info.resources(), form))
                .set("name", Optional.of(info.name()).filter(name -> !name.isEmpty()))
                .set("source", Optional.of(info.source()).filter(source -> !source.isEmpty()))
                .set("shutdown_grace_period", info.shutdownGracePeriod().map(ExecutorMessages::duration))
                .set("labels", LabelMessages.write(info.labels()));
    }

    /** Describes an executor completely. */
    public static Message write(FrameworkId frameworkId, ExecutorInfo info, ResourceMessages.Form form) {
        return summary(frameworkId, info, form)
                .set("command", command(info.command()))
                .set("container", info.container().map(ContainerMessages::write))
                .set("data", Optional.of(info.data()).filter(data -> data.length() > 0))
                .build();
    }

    /** Describes a command without its environment and URIs, which may contain credentials. */
    public static Message commandLine(CommandInfo command) {
        return newMessage("CommandInfo")
                .set("shell", command.shell())
                .set("value", command.value())
                .set("arguments", command.arguments())
                .build();
    }

    public static Message command(CommandInfo command) {
        var variables = command.environment().entrySet().stream()
                .map(variable -> newMessage("Environment.Variable")
                        .set("name", variable.getKey())
                        .set("value", variable.getValue())
                        .build())
                .toList();
        var uris = command.uris().stream()
                .map(uri -> newMessage("CommandInfo.URI")
                        .set("value", uri.value())
                        .set("executable", uri.executable())
                        .set("extract", uri.extract())
                        .set("cache", Optional.of(uri.cache()).filter(Boolean::booleanValue))
                        .set("output_file", uri.outputFile())
                        .build())
                .toList();
        var message = newMessage("CommandInfo")
                .set("shell", command.shell())
                .set("value", command.value())
                .set("arguments", command.arguments())
                .set("uris", uris)
                .set("user", command.user());
        if (!variables.isEmpty()) {
            message.set(
                    "environment",
                    newMessage("Environment").set("variables", variables).build());
        }
        return message.build();
    }

    public static Message duration(Duration duration) {
        return newMessage("DurationInfo")
                .set("nanoseconds", TimeUnit.NANOSECONDS.convert(duration))
                .build();
    }

    /** Returns the bytes of a scheduler's or executor's MESSAGE call. */
    public static Blob data(Message message) throws WireException {
        var data = message.bytes("data").orElseThrow();
        if (data.length() > ExecutorInfo.MESSAGE_BYTES_MAX) {
            throw new WireException("A message must have at most %d bytes; got %d."
                    .formatted(ExecutorInfo.MESSAGE_BYTES_MAX, data.length()));
        }
        return data;
    }
}
