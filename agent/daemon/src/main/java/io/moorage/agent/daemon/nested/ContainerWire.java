package io.moorage.agent.daemon.nested;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.Blob;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.wire.Message;
import io.moorage.wire.TerminalMessages;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts the messages of container calls. Invalid input throws {@link IllegalArgumentException}. */
final class ContainerWire {
    static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);

    private ContainerWire() {}

    /** Reads a launch call, and rejects the settings that a nested container cannot have. */
    static ExecRequest launch(Message call, String parentUser) {
        var command = call.message("command").orElseThrow(() -> missing("command"));
        var container = call.message("container");
        container.ifPresent(ContainerWire::requirePlain);
        rejectIf(!command.messages("uris").isEmpty(), "URIs");
        rejectIf(!command.text("user").orElse(parentUser).equals(parentUser), "user");
        rejectIf(call.schema().declares("limits") && !call.entries("limits").isEmpty(), "limits");
        var environment = new TreeMap<String, String>();
        for (var variable : command.message("environment")
                .map(all -> all.messages("variables"))
                .orElse(List.of())) {
            rejectIf(variable.has("secret"), "secrets");
            environment.put(
                    variable.text("name").orElseThrow(), variable.text("value").orElse(""));
        }
        return new ExecRequest(
                argv(
                        command.flag("shell").orElse(true),
                        command.text("value").orElseThrow(() -> missing("command.value")),
                        command.texts("arguments")),
                environment,
                container.flatMap(info -> info.message("tty_info")).map(TerminalMessages::read));
    }

    static List<String> argv(boolean shell, String value, List<String> arguments) {
        return shell
                ? List.of("/bin/sh", "-c", value)
                : Stream.concat(Stream.of(value), arguments.stream().skip(1)).toList();
    }

    private static void requirePlain(Message container) {
        rejectIf(
                container.has("docker")
                        || container
                                .message("mesos")
                                .filter(mesos -> mesos.has("image"))
                                .isPresent(),
                "image");
        Stream.of("volumes", "network_infos")
                .forEach(field -> rejectIf(!container.messages(field).isEmpty(), field));
        Stream.of("hostname", "linux_info", "rlimit_info").forEach(field -> rejectIf(container.has(field), field));
    }

    private static void rejectIf(boolean present, String setting) {
        if (present) {
            throw new IllegalArgumentException("A nested container cannot have its own " + setting);
        }
    }

    static IllegalArgumentException missing(String field) {
        return new IllegalArgumentException("Expecting '%s' to be present".formatted(field));
    }

    /** Returns the response to a wait call, with the status in the form of wait(2). */
    static Message exited(String callType, ExitStatus exit) {
        Optional<Long> status = switch (exit) {
            case ExitStatus.Exited exited -> Optional.of((long) exited.code() << 8);
            case ExitStatus.Signalled signalled -> Optional.of((long) signalled.signal());
            case ExitStatus.OutOfMemory memory -> Optional.of(9L);
            case ExitStatus.Unknown unknown -> Optional.empty();
        };
        return newMessage("agent.Response")
                .set("type", callType)
                .set(
                        callType.toLowerCase(Locale.ROOT),
                        newMessage("agent.Response.WaitContainer")
                                .set("exit_status", status)
                                .build())
                .build();
    }

    static Message output(boolean stderr, byte[] bytes) {
        var data = newMessage("agent.ProcessIO.Data")
                .set("type", stderr ? "STDERR" : "STDOUT")
                .set("data", Blob.of(bytes));
        return newMessage("agent.ProcessIO")
                .set("type", "DATA")
                .set("data", data.build())
                .build();
    }

    static Message heartbeat(Duration interval) {
        var nanos = newMessage("DurationInfo").set("nanoseconds", interval.toNanos());
        var heartbeat = newMessage("agent.ProcessIO.Control.Heartbeat").set("interval", nanos.build());
        var control =
                newMessage("agent.ProcessIO.Control").set("type", "HEARTBEAT").set("heartbeat", heartbeat.build());
        return newMessage("agent.ProcessIO")
                .set("type", "CONTROL")
                .set("control", control.build())
                .build();
    }
}
