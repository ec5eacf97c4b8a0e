package io.moorage.workload.supervisor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.HealthCheck;
import io.moorage.api.Stable;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.PortFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Change;
import io.moorage.workload.route.PortRoutes;
import io.moorage.workload.spec.TaskBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields {@code port}, {@code health}, {@code routes}, {@code proxy} and {@code idle} of a kind that a {@link GangSupervisor}
 * runs. They mean the same as a service's. Add {@link #FIELDS} to the kind's table, and pass what {@link #read} returns to {@link
 * GangSupervisor#serve}.
 */
@Stable(since = "0.6")
public final class MemberPort {
    private static final String PORT = "port";
    private static final String HEALTH = "health";
    private static final String IDLE = "idle";
    private static final int PORT_MAX = 65_535;

    /** Proxies and agents report a workload's use once a second. */
    private static final int IDLE_SECONDS_MIN = 5;

    public static final List<Field> FIELDS = Field.merge(
            List.of(
                    Field.integer(
                            PORT,
                            1,
                            PORT_MAX,
                            "The port to which clients connect under the workload's name. The program listens on $PORT."),
                    PortFields.HEALTH_OF_PORT,
                    Field.duration(
                            IDLE,
                            IDLE_SECONDS_MIN,
                            "The time without a request or connection after which all tasks stop. The next one starts them again, and waits.")),
            PortFields.ROUTES);

    private final ObjectNode fields;
    private final Optional<Integer> port;
    private final Optional<Values> health;
    private final PortRoutes routes;
    private final Optional<Duration> idle;

    private MemberPort(Values definition) {
        fields = JsonText.object();
        FIELDS.stream()
                .map(Field::name)
                .filter(definition::has)
                .forEach(name -> fields.set(name, definition.json().get(name).deepCopy()));
        port = definition.optionalInteger(PORT);
        health = definition.object(HEALTH);
        routes = PortRoutes.read(definition);
        idle = definition.optionalDuration(IDLE);
    }

    /** Reads the fields of a submitted definition, and rejects host names that the launch policy does not grant to the caller. */
    public static MemberPort read(Values definition, Change change) {
        var read = read(definition);
        read.routes.admit(change.turn().caller(), change.role());
        return read;
    }

    /** Reads the fields of a stored definition. Problems are reported to it. */
    public static MemberPort read(Values definition) {
        if (definition.has(PORT) && !MemberAddresses.isValidId(definition.text("id"))) {
            definition.invalid(PORT, "Needs an ID of lower-case letters, digits, dots, hyphens and underscores.");
        }
        return readUnnamed(definition);
    }

    /** Like {@link #read(Values)}, for a kind whose workloads have no service name. */
    @Experimental(since = "0.6")
    public static MemberPort readUnnamed(Values definition) {
        if (definition.has(IDLE) && !definition.has(PORT)) {
            definition.invalid(IDLE, "Needs 'port', at which a request wakes the workload.");
        }
        definition.object(HEALTH).ifPresent(check -> {
            if (check.has(PORT)) {
                check.invalid(PORT, "Cannot be set: this kind checks its only port.");
            } else if (check.flag("fromImage")) {
                check.invalid("fromImage", "Is only for services. Set 'command' instead.");
            } else if (check.has("command") && check.has("path")) {
                check.invalid("command", "Cannot be combined with 'path'. Remove one of them.");
            } else if (!check.has("command") && !definition.has(PORT)) {
                definition.invalid(HEALTH, "Needs 'port' or a 'command'.");
            } else if (!check.optionalText("path").orElse("/").startsWith("/")) {
                check.invalid("path", "Must start with '/'.");
            }
        });
        return new MemberPort(definition);
    }

    /** Adds the fields to a definition that is being written. */
    public void write(ObjectNode definition) {
        definition.setAll(fields.deepCopy());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberPort that && fields.equals(that.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }

    /** Returns whether the tasks need a host port. */
    @Experimental(since = "0.6")
    public boolean listens() {
        return fields.has(PORT);
    }

    /** Returns the number in {@code port}. */
    @Experimental(since = "0.6")
    public Optional<Integer> port() {
        return port;
    }

    @Experimental(since = "0.6")
    public PortRoutes routes() {
        return routes;
    }

    @Experimental(since = "0.6")
    public boolean checksHealth() {
        return health.isPresent();
    }

    Optional<Duration> idle() {
        return idle;
    }

    /** Returns the checks of a task that listens on the first of these host ports. */
    @Experimental(since = "0.6")
    public List<HealthCheck> checks(TaskBuilder task, List<Integer> hostPorts) {
        return health.stream()
                .map(given -> {
                    var check = new HealthCheck(
                            probe(given, task, hostPorts),
                            given.duration("delay"),
                            given.duration("every"),
                            given.duration("timeout"),
                            given.duration("startTimeout"),
                            given.integer("failures"));
                    return check.delay().isZero() ? check.withQuickStart() : check;
                })
                .toList();
    }

    private static HealthCheck.Probe probe(Values given, TaskBuilder task, List<Integer> hostPorts) {
        if (given.has("command")) {
            return new HealthCheck.Command(task.checkCommand(given.text("command")));
        }
        return given.has("path")
                ? new HealthCheck.Http(given.flag("https") ? "https" : "http", hostPorts.getFirst(), given.text("path"))
                : new HealthCheck.Tcp(hostPorts.getFirst());
    }
}
