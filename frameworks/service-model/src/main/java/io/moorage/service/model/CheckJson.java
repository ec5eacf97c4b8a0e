package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.model.HealthCheckDefinition.Protocol;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.TaskCommand;
import java.util.List;
import java.util.stream.Stream;

/** The syntax of an app's {@code check} and of the checks of pods, whose probe is {@code http}, {@code tcp} or {@code exec}. */
final class CheckJson {
    private enum Scheme {
        HTTP,
        HTTPS
    }

    private CheckJson() {}

    static HealthCheckDefinition read(Cursor check, int portCount) {
        var translation = new Translation(check);
        translate(check, translation, "");
        var problems = new Problems(Dialect.MARATHON);
        var read = HealthCheckReader.read(new Cursor(translation.json(), problems), portCount);
        translation.report(problems);
        return read;
    }

    /** Writes the check at a pointer of the translation, in the syntax of an app's health check. */
    static void translate(Cursor check, Translation into, String pointer) {
        if (Stream.of("http", "tcp", "exec").filter(check::has).count() != 1) {
            check.invalid("Specify exactly one of http, tcp and exec.");
        }
        var json = into.object(pointer, check);
        into.copy(check, pointer, "intervalSeconds", "timeoutSeconds", "delaySeconds");
        check.object("http").ifPresent(http -> {
            json.put("protocol", "MESOS_" + http.choice("scheme", Scheme.class, Scheme.HTTP));
            into.copy(http, pointer, "path", "port", "portIndex");
        });
        check.object("tcp").ifPresent(tcp -> {
            json.put("protocol", Protocol.MESOS_TCP.name());
            into.copy(tcp, pointer, "port", "portIndex");
        });
        check.object("exec")
                .ifPresent(exec -> json.put("protocol", Protocol.COMMAND.name())
                        .putObject("command")
                        .put("value", command(exec).asShellLine()));
    }

    /** Reads the command of an {@code exec} object. */
    static TaskCommand command(Cursor exec) {
        var command = exec.object("command");
        var shell = command.flatMap(at -> at.text("shell", AppLimits.COMMAND_LENGTH_MAX))
                .orElse("");
        var argv = command.map(at -> at.texts("argv", AppLimits.ARGS_MAX, AppLimits.VALUE_LENGTH_MAX))
                .orElse(List.of());
        if (shell.isBlank() == argv.isEmpty()) {
            exec.invalidAt("command", "Specify either shell or argv.");
        }
        return new TaskCommand(shell, argv.isEmpty(), argv);
    }

    static void write(ObjectNode json, HealthCheckDefinition check) {
        if (check.protocol() == Protocol.COMMAND) {
            json.withObject("/exec/command").put("shell", check.command());
        } else {
            var probe = json.putObject(check.protocol().http() ? "http" : "tcp");
            check.port().ifPresent(port -> probe.put("port", port));
            check.portIndex().ifPresent(index -> probe.put("portIndex", index));
            if (check.protocol().http()) {
                probe.put("path", check.path())
                        .put("scheme", (check.protocol().tls() ? Scheme.HTTPS : Scheme.HTTP).name());
            }
        }
        json.put("intervalSeconds", check.intervalSeconds())
                .put("timeoutSeconds", check.timeoutSeconds())
                .put("delaySeconds", check.delaySeconds());
    }
}
