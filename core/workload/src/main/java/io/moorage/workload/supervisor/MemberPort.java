package io.moorage.workload.supervisor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.HealthCheck;
import io.moorage.api.Stable;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.PortFields;
import io.moorage.workload.spec.TaskBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields {@code port} and {@code health} of a kind that a {@link GangSupervisor} runs. They mean the same as a service's. Add
 * {@link #FIELDS} to the kind's table, and pass what {@link #read} returns to {@link GangSupervisor#serve}.
 */
@Stable(since = "0.6")
public final class MemberPort {
    private static final String PORT = "port";
    private static final String HEALTH = "health";
    private static final int PORT_MAX = 65_535;

    public static final List<Field> FIELDS = List.of(
            Field.integer(
                    PORT,
                    1,
                    PORT_MAX,
                    "The port to which clients connect under the workload's name. The program listens on $PORT."),
            PortFields.HEALTH.byDefault(
                    "a connection to the port, if there is one",
                    definition -> Optional.of(definition.has(PORT) ? Map.of() : "none")),
            Field.rejected(
                    "routes",
                    "Only a service has routes. Run one in front of this workload, or use an operator whose child service has them."));

    private final Optional<Integer> port;
    private final Optional<Values> health;

    private MemberPort(Optional<Integer> port, Optional<Values> health) {
        this.port = port;
        this.health = health;
    }

    /** Reads the fields, and reports their problems to the definition. */
    public static MemberPort read(Values definition) {
        var port = definition.optionalInteger(PORT);
        var health = definition.object(HEALTH);
        if (port.isPresent() && !MemberAddresses.isValidId(definition.text("id"))) {
            definition.invalid(PORT, "Needs an ID of lower-case letters, digits, dots, hyphens and underscores.");
        }
        health.ifPresent(check -> {
            if (check.has(PORT)) {
                check.invalid(PORT, "Cannot be set: this kind checks its only port.");
            } else if (check.has("command") && check.has("path")) {
                check.invalid("command", "Cannot be combined with 'path'. Remove one of them.");
            } else if (!check.has("command") && port.isEmpty()) {
                definition.invalid(HEALTH, "Needs 'port' or a 'command'.");
            } else if (!check.optionalText("path").orElse("/").startsWith("/")) {
                check.invalid("path", "Must start with '/'.");
            }
        });
        return new MemberPort(port, health);
    }

    /** Adds the fields to a definition that is being written. */
    public void write(ObjectNode definition) {
        port.ifPresent(number -> definition.put(PORT, number));
        health.ifPresentOrElse(
                check -> definition.set(HEALTH, check.json().deepCopy()), () -> definition.put(HEALTH, "none"));
    }

    Optional<Integer> port() {
        return port;
    }

    boolean checksHealth() {
        return health.isPresent();
    }

    /** Returns the checks of a task that has these host ports. */
    List<HealthCheck> checks(TaskBuilder task, List<Integer> hostPorts) {
        return health.stream()
                .map(fields -> {
                    var check = new HealthCheck(
                            probe(fields, task, hostPorts),
                            fields.duration("delay"),
                            fields.duration("every"),
                            fields.duration("timeout"),
                            fields.duration("startTimeout"),
                            fields.integer("failures"));
                    return check.delay().isZero() ? check.withQuickStart() : check;
                })
                .toList();
    }

    private static HealthCheck.Probe probe(Values fields, TaskBuilder task, List<Integer> hostPorts) {
        if (fields.has("command")) {
            return new HealthCheck.Command(task.checkCommand(fields.text("command")));
        }
        return fields.has("path")
                ? new HealthCheck.Http(
                        fields.flag("https") ? "https" : "http", hostPorts.getFirst(), fields.text("path"))
                : new HealthCheck.Tcp(hostPorts.getFirst());
    }
}
