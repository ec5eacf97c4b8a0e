package io.moorage.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.SingleTask;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "events",
        description = "Show the events of the cluster or of a workload, one per line.",
        footer = {"", "Times are in UTC. A time followed by ~ is estimated from neighboring events."})
public final class EventsVerb extends AskingVerb {
    /** The master replays past events without pausing, so a pause marks the end of the replay. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final String PATH = "/moorage/v1/events";
    private static final String CHANGES = "/moorage/v1/lists/changes?limit=500";
    private static final String STATE = "/moorage/v1/state?partial=true&omitTasks=true";
    private static final String RESET = "reset";
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "only the changes and failed tasks of this workload and its parts, such as application:shop")
    private Optional<String> id = Optional.empty();

    @Option(
            names = {"-f", "--follow"},
            description = "stream new events")
    private boolean follow;

    @Option(names = "--all", description = "include bookkeeping, such as offers and filters; JSON always does")
    private boolean all;

    private String lastId = "";

    public EventsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (id.isPresent()) {
            var workload = new WorkloadResolver(master()).find(id.get());
            if (workload instanceof SingleTask) {
                throw FailedException.usage(
                        "Cannot list the events of '%s'.".formatted(id.get()),
                        "It is a task, not a workload.",
                        "Use 'moor describe %s'.".formatted(id.get()));
            }
            printOwned(master(), workload.label());
        } else if (follow) {
            printNew(master());
        } else {
            printPast(master());
        }
        return ExitCode.OK;
    }

    /** The stream has no events of workloads, so this polls the list of changes. */
    private void printOwned(MasterClient master, String owner) throws InterruptedException {
        Supplier<List<JsonNode>> read = () -> recentChanges(
                master, "&owner=" + MasterClient.query(owner), "Cannot list the events of '%s'.".formatted(owner));
        var changes = read.get();
        if (!follow) {
            changes.forEach(this::printChange);
            return;
        }
        var outage = new Outage(master, Outage.FOLLOW_MAX, line -> warn(line.strip()));
        while (!invocation().out().checkError()) {
            var known = Set.copyOf(changes);
            Thread.sleep(POLL_INTERVAL);
            changes = outage.bridge(read);
            changes.stream().filter(change -> !known.contains(change)).forEach(this::printChange);
        }
    }

    /** Returns the latest changes, the oldest first. */
    private static List<JsonNode> recentChanges(MasterClient master, String filter, String failure) {
        var answer = master.get(CHANGES + filter).orFail(failure, "List the workloads with 'moor ps'.");
        return Json.elements(answer.json().path("items")).reversed();
    }

    private void printChange(JsonNode change) {
        printNotice(change);
        answerLine(change);
    }

    private void printNotice(JsonNode notice) {
        say("%s%s %-7s  %s"
                .formatted(
                        Words.instant(notice.path("at").asText())
                                .orElseGet(this::now)
                                .truncatedTo(ChronoUnit.SECONDS),
                        notice.path("estimated").asBoolean() ? "~" : " ",
                        notice.path("status").asText(),
                        ControlCharacters.escapeLine(notice.path("message").asText())));
    }

    private void print(EventStream.Event event) {
        if (json()) {
            printJson(event);
        } else if (event.type().equals(RESET)) {
            if (!lastId.isEmpty()) { // The first stream starts with a reset.
                printNotice(Json.object()
                        .put("status", "warning")
                        .put("message", "The event stream restarted; some events may be missing."));
            }
        } else if (event.json().has("notices")) {
            event.json().path("notices").forEach(this::printNotice);
        } else {
            throw FailedException.refused(
                    "Cannot show the events.",
                    "The master does not describe them.",
                    "Upgrade the masters, or use '-o json'.");
        }
        lastId = event.id();
    }

    /** Resumes a broken stream after its last event. A master that cannot continue there sends a reset. */
    private void printNew(MasterClient master) throws InterruptedException {
        var outage = new Outage(master, Outage.FOLLOW_MAX, line -> warn(line.strip()));
        var events = master.events(path());
        while (true) {
            try (var stream = events) {
                if (!printUntilEnd(stream)) {
                    return;
                }
            }
            Thread.sleep(RECONNECT_PAUSE);
            events = outage.bridge(() -> master.events(path(), lastId));
        }
    }

    private String path() {
        return json() ? PATH : PATH + "?describe=true&all=" + all;
    }

    /** Returns false if standard output was closed. */
    private boolean printUntilEnd(EventStream events) throws InterruptedException {
        while (!events.over()) {
            events.next(LONG).ifPresent(this::print);
            if (invocation().out().checkError()) {
                return false;
            }
        }
        return true;
    }

    private void printPast(MasterClient master) throws InterruptedException {
        var events = replay(master, master.get(STATE).json());
        if (!json() && !events.isEmpty() && events.getFirst().type().equals(RESET)) {
            warn("The master no longer has all events of this term. Showing its list of recent changes instead.");
            recentChanges(master, "", "Cannot list the recent changes.").forEach(this::printNotice);
        } else {
            events.forEach(this::print);
        }
    }

    /** Returns the events from the election of the leader up to the state, or a reset if the master has dropped any. */
    private List<EventStream.Event> replay(MasterClient master, JsonNode state) throws InterruptedException {
        var events = new ArrayList<EventStream.Event>();
        long last = state.path("sequence").asLong(Long.MAX_VALUE);
        try (var stream = master.events(path(), state.path("term").asLong() + "-0")) {
            for (var next = stream.next(PAUSE); next.isPresent(); next = stream.next(PAUSE)) {
                events.add(next.get());
                // A busy cluster never pauses.
                if (next.get().json().path("sequence").asLong(-1) >= last) {
                    break;
                }
            }
        }
        return events;
    }

    private void printJson(EventStream.Event event) {
        ObjectNode json = Json.object().put("id", event.id()).put("type", event.type());
        json.set("data", event.json().isMissingNode() ? json.textNode(event.data()) : event.json());
        answerLine(json);
    }
}
