package io.moorage.cli.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.MaintenanceApi.MachineAgent;
import io.moorage.protocol.api.MaintenanceApi.MachineStatus;
import io.moorage.protocol.api.MaintenanceApi.MaintenanceWindow;
import io.moorage.protocol.api.MaintenanceApi.Unavailability;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "maintenance",
        description = "Schedule maintenance, take machines down and bring them back up.",
        footer = {
            "",
            "status                  list scheduled and down machines, with framework responses",
            "show                    print the schedule in the format of 'schedule --file'",
            "schedule MACHINE...     add a window (--start TIME --duration TIME), or replace all with --file FILE",
            "cancel MACHINE...       remove machines from the schedule",
            "down MACHINE...         kill the machines' tasks and block their agents from registering",
            "up MACHINE...           finish maintenance and let the agents register again"
        })
public final class MaintenanceVerb extends AskingVerb {
    enum Action {
        status,
        show,
        schedule,
        cancel,
        down,
        up
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.status;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "MACHINE", description = "hostname or IP address")
    private List<String> machines = new ArrayList<>();

    @Option(
            names = "--start",
            paramLabel = "TIME",
            description = "for schedule: start time, such as 2026-01-31T22:00:00Z or +2h")
    private Optional<String> start = Optional.empty();

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "for schedule: length of the window, such as 30m or 2h (default: open-ended)")
    private Optional<String> duration = Optional.empty();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "for schedule: JSON file that replaces the entire schedule")
    private Optional<Path> file = Optional.empty();

    public MaintenanceVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var plan = new MaintenancePlan(master());
        return switch (action) {
            case status -> status();
            case show -> show(plan.get(MaintenanceApi.GET_MAINTENANCE_SCHEDULE).json());
            case schedule -> schedule(plan);
            case cancel -> cancel(plan);
            case down -> order(plan, "Machine '%s' is down. When maintenance is complete: moor maintenance up %1$s");
            case up -> order(plan, "Machine '%s' is up and was removed from the schedule.");
        };
    }

    private ExitCode status() {
        var request = ApiRequest.of(MaintenanceApi.GET_MAINTENANCE_STATUS);
        var known = call(request, "Cannot read the maintenance schedule.", "Run 'moor doctor' to diagnose the problem.")
                .machines();
        if (known.isEmpty()) {
            say("No maintenance is scheduled. Add a window with 'moor maintenance schedule MACHINE --start "
                    + "+2h --duration 1h'.");
            return ExitCode.OK;
        }
        var table = new Table("MACHINE", "MODE", "START", "DURATION", "AGENTS", "TASKS");
        for (var machine : known) {
            table.row(
                    MaintenancePlan.name(machine.machine()),
                    machine.mode().toLowerCase(Locale.ROOT),
                    Words.relative(machine.time().start(), now()),
                    machine.time().durationSeconds().map(Words::duration).orElse("open"),
                    String.valueOf(machine.agents().size()),
                    String.valueOf(machine.agents().stream()
                            .mapToInt(MachineAgent::tasks)
                            .sum()));
        }
        say((Object) table);
        sayWhoLeaves(known);
        return ExitCode.OK;
    }

    /** What frameworks said when they were asked to leave. */
    private void sayWhoLeaves(List<MachineStatus> machines) {
        var table = new Table("AGENT", "FRAMEWORK", "RESPONSE", "SINCE", "TASKS");
        for (var machine : machines) {
            for (var agent : machine.agents()) {
                for (var offer : agent.inverseOffers()) {
                    table.row(
                            agent.id(),
                            offer.framework().orElse(""),
                            word(offer.status()),
                            Words.relative(offer.at(), now()),
                            String.valueOf(offer.tasks()));
                }
            }
        }
        if (!table.isEmpty()) {
            say("");
            say((Object) table);
        }
    }

    private static String word(String status) {
        return switch (status) {
            case "ACCEPT" -> "accepted";
            case "DECLINE" -> "declined";
            default -> "none yet";
        };
    }

    private ExitCode show(JsonNode schedule) {
        answer(schedule);
        say(Json.pretty(schedule));
        return ExitCode.OK;
    }

    private ExitCode schedule(MaintenancePlan plan) {
        if (file.isPresent() != machines.isEmpty() || file.isPresent() == start.isPresent()) {
            throw wrong(
                    "Specify either machines and --start, or --file.",
                    "moor maintenance schedule MACHINE --start +2h --duration 1h");
        }
        answer(file.map(path -> plan.set(UserFile.readJson(path.toString())))
                .orElseGet(() -> plan.add(window()))
                .json());
        say(
                file.isPresent()
                        ? "Replaced the schedule with '%s'.".formatted(file.get())
                        : "Scheduled maintenance for %s. To undo: moor maintenance cancel %s"
                                .formatted(Words.count(machines.size(), "machine"), String.join(" ", machines)));
        StayingVolumes.warnings(this, machines).forEach(this::warn);
        return ExitCode.OK;
    }

    private MaintenanceWindow window() {
        return new MaintenanceWindow(
                new Unavailability(begin(start.orElseThrow()), duration.map(text -> time("--duration", text))),
                machines.stream().map(MaintenancePlan::machine).toList());
    }

    private Instant begin(String text) {
        return text.startsWith("+")
                ? now().plus(time("--start", text.substring(1)))
                : Words.instant(text).orElseThrow(() -> senseless("--start", text));
    }

    private static Duration time(String option, String text) {
        return Words.parsedDuration(text).orElseThrow(() -> senseless(option, text));
    }

    private static FailedException senseless(String option, String text) {
        return FailedException.usage(
                "Invalid value for %s: '%s'.".formatted(option, text),
                "A duration is a number followed by s, m, h or d. A start time is +DURATION or a timestamp "
                        + "such as 2026-01-31T22:00:00Z.",
                "moor maintenance schedule MACHINE --start +2h --duration 1h");
    }

    private ExitCode cancel(MaintenancePlan plan) {
        requireMachines();
        answer(plan.remove(machines).json());
        say("Cancelled maintenance for %s.".formatted(String.join(", ", machines)));
        return ExitCode.OK;
    }

    private ExitCode order(MaintenancePlan plan, String done) {
        requireMachines();
        // The status no longer lists the agents of a machine that is down.
        var warnings = action == Action.down ? StayingVolumes.warnings(this, machines) : List.<String>of();
        var answer = action == Action.up
                ? plan.order(MaintenanceApi.FINISH_MAINTENANCE, "bring up", machines)
                : plan.order(MaintenanceApi.START_MAINTENANCE, "take down", machines);
        answer(answer.json());
        machines.forEach(machine -> say(done.formatted(machine)));
        warnings.forEach(this::warn);
        return ExitCode.OK;
    }

    private void requireMachines() {
        if (machines.isEmpty()) {
            throw wrong("At least one machine is required.", "moor maintenance %s MACHINE".formatted(action));
        }
    }

    private FailedException wrong(String why, String remedy) {
        return FailedException.usage("Invalid arguments for 'moor maintenance %s'.".formatted(action), why, remedy);
    }
}
