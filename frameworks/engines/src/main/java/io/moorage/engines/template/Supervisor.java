package io.moorage.engines.template;

import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.HealthCheck;
import io.moorage.api.TaskStatus;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.Placeholders;
import io.moorage.engines.model.Program;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The scheduler's interface to {@code supervisor.sh}. A task reports its progress as the exit code of its check, so the
 * master never connects to an engine. The codes avoid 125 to 149, which a check that is broken or killed can return.
 */
public final class Supervisor {
    public static final int STARTING = 1;

    /** A ready instance that has no work. */
    public static final int IDLE = 2;

    /** A ready instance whose work would fail if it left. */
    public static final int PINNED = 3;

    /** A ready instance that is no longer needed, and asks to be drained. */
    public static final int RETIRING = 4;

    private static final int DEMAND_FIRST = 10;
    private static final int DEMAND_LAST = 124;
    private static final int INSTALLING_FIRST = 150;
    private static final int NOT_READY = 73;
    private static final int REQUIREMENT_FIRST = 80;
    private static final String SCRIPT = Templates.resource("supervisor.sh");

    /**
     * One check can send one demand, so it takes the first that has changed, or else repeats the last. A scheduler keeps them in
     * memory, so all are sent again every 20 s.
     */
    private static final String SEND_DEMAND = """
            [ $code = 0 ] || exit $code
            cd "${MESOS_SANDBOX:-.}/.engine"
            round=$(($(date +%s) / 20))
            for file in demand-*; do
              read -r next <"$file" || continue
              [ -e "sent-$file" ] && read -r sent <"sent-$file" && [ "$sent" = "$next $round" ] && continue
              echo "$next $round" >"sent-$file"
              echo "$next" >sent
              break
            done 2>/dev/null
            [ ! -e sent ] || read -r code <sent
            """;

    private Supervisor() {}

    /** Returns the command that writes a task's files and starts the supervisor, and adds the variables that it needs. */
    public static TaskCommand command(String engine, Program program, Map<String, String> variables) {
        var script = new StringBuilder("set -e; cd \"$MESOS_SANDBOX\"\n");
        int number = 0;
        // Files travel in the environment, which other users of the host cannot read, unlike a command line.
        for (var file : files(program, variables).entrySet()) {
            var variable = "ENGINE_FILE_" + number++;
            var path = file.getKey();
            variables.put(variable, file.getValue());
            script.append("[ -d ./%1$s ] || mkdir -p %1$s; printf %%s \"$%2$s\" >%3$s; unset %2$s"
                    .formatted(path.substring(0, path.lastIndexOf('/') + 1), variable, path));
            script.append(file.getValue().startsWith("#!") ? "; chmod +x " + path + "\n" : "\n");
        }
        variables.putAll(Map.of(
                "ENGINE_NAME",
                engine,
                "ENGINE_VERSION",
                program.version(),
                "ENGINE_HOME",
                program.home(),
                "ENGINE_JAVA",
                javaVersions(program, " "),
                "ENGINE_JAVA_HOME",
                program.javaHome(),
                "ENGINE_READY_SECONDS",
                Integer.toString(program.readySeconds())));
        return TaskCommand.ofShell(script + "exec sh .engine/supervisor");
    }

    private static Map<String, String> files(Program program, Map<String, String> variables) {
        var files = new TreeMap<>(program.files());
        files.replaceAll((path, text) -> Placeholders.fill(text, variables).orElseThrow());
        program.config().forEach((path, properties) -> {
            var filled = new TreeMap<>(properties);
            filled.replaceAll((key, text) -> Placeholders.fill(text, variables).orElseThrow());
            files.putIfAbsent(path, ConfigFormat.of(path).write(filled));
        });
        files.put(".engine/supervisor", SCRIPT);
        program.hooks().forEach((name, script) -> files.put(".engine/" + name, script));
        for (int i = 0; i < program.requires().size(); i++) {
            files.put(".engine/require-" + i, program.requires().get(i).check());
        }
        return files;
    }

    /** Returns the check that reads the report. It runs less often in a container, where each run is a Docker exec. */
    public static CheckInfo check(TaskSpec task, boolean separateDemands) {
        // While the engine starts, the check waits for a change, so that readiness is not delayed by a whole interval.
        var script = """
                tries=50
                while read -r code <"${MESOS_SANDBOX:-.}/.engine/status" || code=1; [ $code = 1 ] && [ $((tries -= 1)) != 0 ]; do
                  sleep 0.1
                done
                """;
        var command = CommandInfo.shell(script + (separateDemands ? SEND_DEMAND : "") + "exit $code\n", Map.of())
                .as(task.user());
        return new CheckInfo(
                new HealthCheck.Command(command),
                Duration.ofMillis(100),
                Duration.ofMillis(task.image().isPresent() ? 2000 : 500),
                Duration.ofSeconds(30));
    }

    /** Returns the report in a status update, if it has a valid one. */
    public static Optional<Integer> report(TaskStatus status) {
        return status.check()
                .flatMap(check -> check instanceof CheckStatus.Command command ? command.exitCode() : Optional.empty())
                .filter(code -> code == STARTING || ready(code) || code >= INSTALLING_FIRST);
    }

    public static boolean ready(int report) {
        return report == 0 || (report >= IDLE && report <= RETIRING) || isDemand(report);
    }

    public static boolean isDemand(int report) {
        return report >= DEMAND_FIRST && report <= DEMAND_LAST;
    }

    /** Returns the number of instances that the task's monitor asks for, or the code of a separate demand. */
    public static int demand(int report) {
        return ready(report) ? Math.max(0, report - DEMAND_FIRST) : 0;
    }

    public static Optional<Integer> installedMegabytes(int report) {
        return report >= INSTALLING_FIRST ? Optional.of((report - INSTALLING_FIRST) * 10) : Optional.empty();
    }

    /** Returns the error message for an exit that another attempt would only repeat. */
    public static Optional<String> setupError(String engine, Component component, TaskStatus status) {
        var program = component.program();
        int code = exitCode(status);
        if (code >= REQUIREMENT_FIRST
                && code < REQUIREMENT_FIRST + program.requires().size()) {
            return Optional.of(program.requires().get(code - REQUIREMENT_FIRST).message());
        }
        return switch (code) {
            case 70 ->
                Optional.of("%s needs Java %s. Install it on the agent, or set 'javaHome' to it."
                        .formatted(engine, javaVersions(program, " or ")));
            case 71 ->
                Optional.of("Cannot install %s %s. Check 'version' and the task's stderr."
                        .formatted(engine, program.version()));
            case 72 -> Optional.of("%s is not installed in '%s'. Check 'home'.".formatted(engine, program.home()));
            case 75 ->
                Optional.of(
                        "The agent cannot keep the ports from other tenants. Ask an operator to run 'moor plugin install firewall' on every agent, or set 'protected' to false.");
            case 76 ->
                Optional.of(
                        "Anyone on the network could use the engine: it demands no credentials here, and no firewall protects it. Run 'moor plugin install firewall' on every agent and set one 'user' other than root, or set 'protected' to false.");
            case NOT_READY ->
                Optional.of("It was not ready within %d s. Check the task's stderr, or raise 'readyTimeout'."
                        .formatted(program.readySeconds()));
            default -> Optional.empty();
        };
    }

    /** Returns whether the task exited because it was not ready within {@code readySeconds}. */
    public static boolean readinessTimedOut(TaskStatus status) {
        return exitCode(status) == NOT_READY;
    }

    private static int exitCode(TaskStatus status) {
        return status.exit().orElse(null) instanceof ExitStatus.Exited exited ? exited.code() : 0;
    }

    private static String javaVersions(Program program, String separator) {
        return program.java().stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
