package io.moorage.cli.rebalance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.KindClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rebalance",
        description = "Spread service instances over zones again, and move them off rented machines.",
        footer = {
            "",
            "A service with GROUP_BY is spread over that attribute instead of zones.",
            "An instance stops only once its replacement is available. A service stops moving if a",
            "replacement exits, or is not ready after 10 minutes or its longer update deadline.",
            "At most a quarter of a service's instances move at a time, and 50 in the cluster.",
            "The moves continue if you interrupt this command."
        })
public final class RebalanceVerb extends AskingVerb {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final String FAILURE = "Cannot rebalance.";

    @Parameters(paramLabel = "ID", description = "services and pods (default: all that you may change)")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--dry-run", description = "show which instances would move, and why others stay")
    private boolean dryRun;

    @Option(names = "--detach", description = "do not wait for the moves")
    private boolean detach;

    @Option(names = "--cancel", description = "start no further moves")
    private boolean cancel;

    private String kind = "";

    public RebalanceVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (cancel && dryRun) {
            throw FailedException.usage(
                    "Invalid flags for 'moor rebalance'.", "--cancel has no dry run.", "Use only one of them.");
        }
        var client = master();
        kind = movingKind(client);
        if (cancel) {
            answer(require(client.delete(path(false))));
            say("No further instances will move. Moves in progress will finish.");
            return ExitCode.OK;
        }
        var before = read(client, true);
        var plan = before.path("plan");
        print(plan);
        if (dryRun
                || (plan.path("moves").isEmpty()
                        && !plan.path("truncated").asBoolean()
                        && !before.path("active").asBoolean())) {
            printNews(before, new HashSet<>());
            answer(before);
            return ExitCode.OK;
        }
        var started = require(client.post(path(false), Optional.of(JsonNodeFactory.instance.objectNode())));
        if (detach) {
            answer(started);
            say("Started. To follow the moves, repeat this command without --detach.");
        } else {
            follow(client, started);
        }
        return ExitCode.OK;
    }

    private void follow(MasterClient client, JsonNode started) throws InterruptedException {
        var printed = new HashSet<JsonNode>();
        for (var status = started; status.path("active").asBoolean(); status = read(client, false)) {
            printNews(status, printed);
            Thread.sleep(POLL_INTERVAL);
        }
        var after = read(client, true);
        printNews(after, printed);
        if (!after.path("failures").isEmpty() || !after.at("/plan/moves").isEmpty()) {
            throw FailedException.refused(
                    "Cannot finish rebalancing.",
                    "A move failed or was cancelled, or the cluster has changed.",
                    "Run 'moor rebalance --dry-run' to see what remains.");
        }
        answer(after);
        int stays = after.at("/plan/stays").size();
        say(stays == 0 ? "Rebalanced." : "Finished. Instances that cannot move: %d.".formatted(stays));
    }

    private void printNews(JsonNode status, Set<JsonNode> printed) {
        for (var move : status.path("moving")) {
            if (printed.add(move)) {
                say("Moving an instance of '%s' from %s to %s."
                        .formatted(
                                move.path("workload").asText(),
                                move.path("host").asText(),
                                move.path("to").asText()));
            }
        }
        for (var failure : status.path("failures")) {
            if (printed.add(failure)) {
                warn("The last move of '%s' failed. %s"
                        .formatted(
                                failure.path("workload").asText(),
                                failure.path("message").asText()));
            }
        }
    }

    private void print(JsonNode plan) {
        var rows = Stream.concat(
                        plan.path("moves").valueStream(), plan.path("stays").valueStream())
                .toList();
        var table = new Table("SERVICE", "FROM", "TO", "REASON");
        rows.forEach(row -> table.row(
                row.path("workload").asText(),
                row.path("host").asText(),
                row.path("to").asText("(stays)"),
                row.path("message").asText()));
        say(rows.isEmpty() ? "No instance needs to move.\n" : table);
        if (plan.path("truncated").asBoolean()) {
            warn("The plan is too large to show in full. Name services to see theirs.");
        }
    }

    /** Waits through a failover, and while the master surveys the free room. */
    private JsonNode read(MasterClient client, boolean withPlan) throws InterruptedException {
        long start = System.nanoTime();
        var outage = new Outage(client, Outage.FOLLOW_MAX, this::say);
        while (System.nanoTime() - start < WAIT_MAX.toNanos()) {
            var status = outage.bridge(() -> require(client.get(path(withPlan))));
            if (!withPlan || status.has("plan")) {
                return status;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw FailedException.refused(
                FAILURE,
                "Some agents have not re-registered since a failover.",
                "Run 'moor doctor', and retry. Moves that have started continue.");
    }

    /** Returns the first kind that moves tasks, and fails if it rejects the request. */
    private String movingKind(MasterClient client) {
        for (var served : KindClient.all(client, loading -> {
            throw loading;
        })) {
            var answer = client.get(path(served.name(), false));
            if (answer.status() != HttpURLConnection.HTTP_NOT_IMPLEMENTED
                    && !answer.reason().startsWith("'view' must be")) {
                require(answer);
                return served.name();
            }
        }
        throw FailedException.refused(
                FAILURE, "No plugin that you may use moves tasks.", "Check the plugins with 'moor plugin list'.");
    }

    private String path(boolean withPlan) {
        return path(kind, withPlan);
    }

    private String path(String name, boolean withPlan) {
        return MasterClient.path(SchedulerDescription.WORKLOADS_PATH, name) + "?view=rebalance"
                + ids.stream().map(id -> "&id=" + MasterClient.query(id)).collect(Collectors.joining())
                + (withPlan ? "&plan=true" : "");
    }

    private static JsonNode require(Answer response) {
        return response.orFail(
                        FAILURE,
                        response.notFound() ? "Check the IDs with 'moor ps'." : "Fix the error above and retry.")
                .json();
    }
}
