package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.kind.KindClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs the steps of {@code moor pool check}, and returns the machine whatever their outcome. */
final class PoolCheck {
    private static final Duration POLL = Duration.ofMillis(500);

    /** Other work on the machine gets five minutes to move, and a cloud takes minutes to delete it. */
    private static final Duration RETURN_MAX = Duration.ofMinutes(20);

    private static final int ATTEMPTS_MAX = 3;
    private static final String FIX_ACCOUNT =
            "Check the provider's plugin, settings and permissions, and that the masters reach the cloud.";

    private final AskingVerb verb;
    private final Trial trial;
    private final boolean connects;
    private final MasterClient master;
    private final KindClient pools;
    private final KindClient jobs;
    private final Outage outage;
    private final ArrayNode passed = Json.object().arrayNode();
    private final long startNanos = System.nanoTime();
    private Step step = Step.ACCOUNT;

    private enum Step {
        ACCOUNT,
        RENT,
        JOIN,
        RUN,
        CONNECT,
        RETURN;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    PoolCheck(AskingVerb verb, Trial trial, boolean connects) {
        this.verb = verb;
        this.trial = trial;
        this.connects = connects;
        master = verb.master();
        pools = KindClient.named(master, "pool");
        jobs = KindClient.named(master, "batch");
        outage = new Outage(master, Outage.FOLLOW_MAX, verb::note);
    }

    void run() throws InterruptedException {
        // The dry run finds the mistakes in what the temporary pool leaves out.
        submit(pools, trial.original(), true);
        var onSignal = new Thread(this::abandon, "pool-check-removal");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            prove();
        } catch (FailedException failed) {
            giveBackAfterFailure();
            throw failed;
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            } catch (IllegalStateException shuttingDown) {
                onSignal.join();
            }
        }
        giveBack();
        verb.answer(Json.object().put("pool", name()).put("type", trial.type()).set("steps", passed));
        verb.say("Pool '%s' works with type '%s'.".formatted(name(), trial.type()));
    }

    private void prove() throws InterruptedException {
        verb.say("Renting one machine of type '%s' at %s per hour, in the temporary pool '%s'."
                .formatted(trial.type(), trial.price(), trial.id()));
        submit(pools, trial.pool(), false);
        // Submitted now, the job is ahead of other work when the machine joins.
        submit(jobs, trial.listener(), false);
        await(Trial.STEP_MAX, this::machine, this::poolMessage);
        pass("The provider accepts the settings and lists machines.", Step.RENT);
        var machine = await(
                Trial.STEP_MAX,
                () -> machine().filter(one -> one.hasNonNull("providerId") || one.hasNonNull("agentId")),
                this::poolMessage);
        pass("Machine '%s' is starting.".formatted(machine.path("id").asText()), Step.JOIN);
        var agent = await(trial.joinTimeout().plus(Trial.STEP_MAX), this::agent, this::poolMessage);
        checkRuntimes(agent);
        pass(
                "Its agent has joined with the address %s."
                        .formatted(agent.path("ip").asText()),
                Step.RUN);
        int port = await(Trial.STEP_MAX, this::listenerPort, () -> causes(trial.listenerId()));
        pass("A task runs on it.", Step.CONNECT);
        pass(connects ? connect(agent, port) : "Skipped, because of --no-connect.", Step.RETURN);
    }

    /** Returns the machine, and fails if the provider keeps failing. */
    private Optional<JsonNode> machine() {
        var state = machines();
        for (var failure : lastingFailures(state)) {
            var message = failure.path("message").asText();
            switch (failure.path("step").asText()) {
                case "check", "list" -> throw failure(Step.ACCOUNT, message, FIX_ACCOUNT);
                case "create" -> throw failure(Step.RENT, message, FIX_ACCOUNT);
                case "capacity" ->
                    throw failure(Step.RENT, message, "Try another --type or zone, or raise the account's quota.");
                case "delete" -> {} // It follows another failure, and the last step reports it.
                default ->
                    throw failure(
                            Step.JOIN,
                            message,
                            "Open the masters' port to the machines. A stock image needs masters that have a cluster secret, and run from a release for the same CPU.");
            }
        }
        return state.path("machines").valueStream().findFirst();
    }

    /** A call that was throttled, or whose response was lost, works when the pool repeats it. */
    private static List<JsonNode> lastingFailures(JsonNode state) {
        return state.path("failures")
                .valueStream()
                .filter(failure -> failure.path("attempts").asInt() >= ATTEMPTS_MAX
                        || List.of("capacity", "join")
                                .contains(failure.path("step").asText()))
                .toList();
    }

    private JsonNode machines() {
        return get("/moorage/v1/pools/machines?pool=" + trial.id());
    }

    private Optional<JsonNode> agent() {
        return machine()
                .filter(machine ->
                        List.of("IDLE", "BUSY").contains(machine.path("state").asText()))
                .map(machine -> get(MasterClient.path(
                        "/moorage/v1/agents", machine.path("agentId").asText())));
    }

    private void checkRuntimes(JsonNode agent) {
        for (var runtime : agent.path("runtimes")) {
            var name = runtime.path("name").asText();
            if (trial.runtimes().contains(name) && !runtime.path("available").asBoolean()) {
                throw failure(
                        step,
                        "The pool would rent for work that needs the runtime '%s', which the machine lacks. %s"
                                .formatted(name, runtime.path("warning").asText())
                                .strip(),
                        "Install it in the image or the boot script, or list only the others in 'runtimes'.");
            }
        }
    }

    private Optional<Integer> listenerPort() {
        var job = jobs.get(trial.listenerId());
        if (List.of("FAILED", "SUCCEEDED").contains(job.json().path("state").asText())) {
            throw failure(
                    step,
                    "The task ended. " + exitMessage(trial.listenerId()),
                    "Fix the machine's image, and repeat the check.");
        }
        return job.running().stream()
                .filter(sandbox -> sandbox.exists(Trial.PORT_FILE))
                .findFirst()
                .map(this::readPort);
    }

    private int readPort(Sandbox sandbox) {
        var text = sandbox.file(Trial.PORT_FILE).read(0, 8).data().toUtf8().strip();
        if (!text.matches("[0-9]{1,5}")) {
            throw failure(step, "The task has no port.", "Let the machine's agent offer ports.");
        }
        return Integer.parseInt(text);
    }

    /** Neither this command nor a master is in the mesh, so a task connects. */
    private String connect(JsonNode agent, int port) throws InterruptedException {
        if (get("/moorage/v1/agents")
                .path("agents")
                .valueStream()
                .noneMatch(other ->
                        other.path("connected").asBoolean() && !other.path("id").equals(agent.path("id")))) {
            return "Skipped, because the cluster has no other agent to connect from.";
        }
        var address = agent.path("ip").asText() + ":" + port;
        submit(jobs, trial.caller(agent.path("ip").asText(), port), false);
        var outcome = await(
                Trial.STEP_MAX,
                () -> Optional.of(
                                jobs.get(trial.callerId()).json().path("state").asText())
                        .filter(List.of("FAILED", "SUCCEEDED")::contains),
                () -> causes(trial.callerId()));
        var mesh = master.get("/moorage/v1/mesh").json();
        var member = mesh.path("members")
                .valueStream()
                .filter(one -> one.path("agentId").equals(agent.path("id")))
                .findFirst();
        if (outcome.equals("FAILED")) {
            throw failure(
                    step,
                    "A task on another agent cannot connect to %s. %s"
                            .formatted(
                                    address,
                                    String.join(
                                            " ",
                                            member.map(one -> Json.texts(one.path("problems")))
                                                    .orElse(List.of())))
                            .strip(),
                    member.isPresent()
                            ? "Open the mesh's UDP port at the machine or at a relay, and run 'moor doctor'."
                            : "Run 'moor setup --mesh', or open the route and the task ports between the networks.");
        }
        return "A task on another agent has reached %s %s."
                .formatted(address, member.isPresent() ? "through the mesh" : "without a mesh");
    }

    private void giveBackAfterFailure() throws InterruptedException {
        try {
            giveBack();
        } catch (FailedException failed) {
            verb.warn(String.join(" ", failed.what(), failed.why(), failed.remedy()));
        }
    }

    private void giveBack() throws InterruptedException {
        step = Step.RETURN;
        remove();
        await(RETURN_MAX, this::returned, this::poolMessage);
        pass("The temporary pool is removed, and has no machine left.", step);
    }

    private Optional<Boolean> returned() {
        var state = machines();
        for (var failure : lastingFailures(state)) {
            if (List.of("delete", "list").contains(failure.path("step").asText())) {
                throw failure(
                        step,
                        failure.path("message").asText(),
                        "Grant the permission, because a machine may still be billed. Pool '%s' keeps trying, as 'moor describe %s' shows."
                                .formatted(trial.id(), trial.id()));
            }
        }
        return Optional.of(true).filter(any -> pools.find(trial.id()).isEmpty());
    }

    private void abandon() {
        try {
            remove();
            verb.note("Interrupted. Pool '%s' returns its machine.".formatted(trial.id()));
        } catch (FailedException failed) {
            verb.warn(String.join(" ", failed.what(), failed.why(), failed.remedy()));
        }
    }

    /** Removes the pool first, because it costs money. */
    private void remove() {
        outage.bridge(() -> {
            for (var answer :
                    List.of(pools.delete(trial.id()), jobs.delete(trial.listenerId()), jobs.delete(trial.callerId()))) {
                if (!answer.notFound()) {
                    answer.orFail(
                            title(Step.RETURN),
                            "Remove the workloads whose IDs start with '%s'.".formatted(trial.id()));
                }
            }
            return true;
        });
    }

    private <T> T await(Duration limit, Supplier<Optional<T>> probe, Supplier<String> lastState)
            throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < limit.toNanos()) {
            var result = outage.bridge(probe);
            if (result.isPresent()) {
                return result.get();
            }
            Thread.sleep(POLL);
        }
        throw failure(
                step,
                "It took more than %d s. %s"
                        .formatted(limit.toSeconds(), lastState.get())
                        .strip(),
                "Run 'moor doctor', and repeat the check.");
    }

    private void pass(String message, Step next) {
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        passed.addObject().put("step", step.word()).put("seconds", seconds).put("message", message);
        verb.say("%4d s  %-8s %s".formatted(seconds, step.word(), message));
        step = next;
    }

    private void submit(KindClient kind, ObjectNode definition, boolean dryRun) {
        outage.bridge(() -> kind.put("dryRun=%1$b&force=%1$b".formatted(dryRun), definition)
                .orFail("Cannot check pool '%s'.".formatted(name()), "Fix the error above and retry."));
    }

    private JsonNode get(String path) {
        return master.get(path)
                .orFail(title(step), "Run 'moor doctor', and repeat the check.")
                .json();
    }

    private String poolMessage() {
        return pools.find(trial.id())
                .map(pool -> pool.json().path("message").asText())
                .orElse("");
    }

    private String causes(String jobId) {
        return String.join(" ", Causes.of(master, jobs.name(), jobId).lines());
    }

    private String exitMessage(String jobId) {
        return master
                .get(MasterClient.path("/moorage/v1/batch", jobId, "results"))
                .json()
                .findValuesAsText("sentence")
                .stream()
                .findFirst()
                .orElse("");
    }

    private FailedException failure(Step failed, String why, String remedy) {
        return FailedException.refused(title(failed), why, remedy);
    }

    private String title(Step failed) {
        return "The check of pool '%s' failed at the step '%s'.".formatted(name(), failed.word());
    }

    private String name() {
        return trial.original().path("id").asText();
    }
}
