package io.moorage.cli.workload.service;

import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.Follower;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows an app until it has settled or its deployment waits for the user, and prints each change of a task once. It
 * reads the app after every cluster event, and at least once a second.
 */
public final class AppFollower extends Follower<App> implements AutoCloseable {
    static final int EXITS_MAX = 3;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW = Duration.ofSeconds(5);

    /** Events arrive in bursts, and one read serves a whole burst. */
    private static final Duration BURST_GAP = Duration.ofMillis(5);

    private final Services services;
    private final Optional<EventStream> events;
    private final Map<String, String> printedStages = new HashMap<>();
    private final Set<String> knownExits = new HashSet<>();
    private int exitsSeen;
    private int updateExitsMax = EXITS_MAX;
    private List<String> failingChecks = List.of();
    private Duration watch = Duration.ZERO;
    private String version = "";
    private boolean submitted;

    /** Create the follower before the change, so that it misses nothing. */
    public AppFollower(Services services, String id, Duration timeout, Consumer<String> output) {
        super(services.master(), Services.KIND, id, timeout, output);
        this.services = services;
        events = subscribe(services.master());
        services.app(id).ifPresent(app -> {
            app.tasks().forEach(task -> printedStages.put(task.id(), stage(task)));
            app.explanation().exits().forEach(exit -> knownExits.add(exit.taskId() + " " + exit.at()));
        });
    }

    /** Follows a version that {@code moor run} submitted, until every instance has been working for {@code watch}. */
    App awaitVersion(String version, Duration watch) throws InterruptedException {
        this.version = version;
        this.watch = watch;
        submitted = !version.isEmpty();
        return await();
    }

    /** Leaves it to the master to fail an update after this many exits, so that its rollback is reported. */
    void expectRollbackAfter(int exits) {
        updateExitsMax = Math.max(EXITS_MAX, exits + 1);
    }

    /** Reports the exits since a version too, which was submitted before this follower existed. */
    void includeExitsSince(String version) {
        knownExits.removeIf(key -> key.substring(key.lastIndexOf(' ') + 1).compareTo(version) > 0);
    }

    @Override
    protected App read() {
        return services.app(id)
                .orElseThrow(() -> FailedException.refused(
                        "'%s' no longer exists.".formatted(id),
                        "The app was removed, or replaced by a version with containers, while this command was waiting.",
                        "List the apps with 'moor ps'."));
    }

    @Override
    protected Step update(App app, Duration idle) {
        boolean changed = printChanges(app);
        if (!app.settled()) {
            // Exits are printed as they happen, and a check that has no result yet is worth a line only after a while.
            printCauses(exitsSeen == 0 && (app.unhealthy() > 0 || (!changed && idle.compareTo(SLOW) > 0)));
        }
        version = version.isEmpty() ? app.version() : version;
        checkDeployment(app);
        if (submitted && app.configVersion().compareTo(version) > 0) {
            printProgress("Version %s has replaced the submitted one; following it.".formatted(app.configVersion()));
        }
        // 'moor run' follows the other apps next, and reports their failures under their own IDs.
        boolean settled = app.settled() || (submitted && app.ownStepDone());
        if (app.onHold().isPresent()
                || (settled && app.explanation().shortestUptime().orElse(watch).compareTo(watch) >= 0)) {
            return Step.DONE;
        }
        if (exitsSeen >= (app.explanation().json().has("lastHealthyVersion") ? updateExitsMax : EXITS_MAX)) {
            throw keepsFailing(app);
        }
        return changed || settled ? Step.PROGRESS : Step.IDLE;
    }

    @Override
    protected FailedException timedOut(App app) {
        var causes = causes();
        return FailedException.refused(
                "Timed out waiting for '%s': %d of %d running.".formatted(id, app.running(), app.instances()),
                String.join(" ", causes.before(app.explanation().sentencesBeside(causes)))
                        + " No progress for %s.".formatted(Words.duration(timeout))
                        + lastLines(app),
                rollback(app)
                        .orElse(
                                "The app will start when possible. Run 'moor explain %1$s' to see why it is waiting, or 'moor rm %1$s' to remove it."
                                        .formatted(id)));
    }

    @Override
    protected void pause() throws InterruptedException {
        if (events.isEmpty() || events.get().over()) {
            Thread.sleep(POLL_INTERVAL);
            return;
        }
        var event = events.get().next(POLL_INTERVAL);
        while (event.isPresent()) {
            event = events.get().next(BURST_GAP);
        }
    }

    @Override
    public void close() {
        events.ifPresent(EventStream::close);
    }

    private static Optional<EventStream> subscribe(MasterClient master) {
        try {
            return Optional.of(master.events("/moorage/v1/events"));
        } catch (FailedException unavailable) {
            return Optional.empty();
        }
    }

    private boolean printChanges(App app) {
        boolean changed = false;
        for (Task task : app.tasks()) {
            String stage = stage(task);
            if (!stage.equals(printedStages.put(task.id(), stage))) {
                print(stage);
                changed = true;
            }
        }
        for (var exit : app.explanation().exits().reversed()) {
            if (knownExits.add(exit.taskId() + " " + exit.at())) {
                print(exit.sentence());
                exitsSeen += app.finished() > 0 && exit.how().equals("exit code 0") ? 0 : 1;
                changed = true;
            }
        }
        if (app.unhealthy() > 0) {
            failingChecks = app.explanation().failingChecks();
        }
        return changed;
    }

    private static String stage(Task task) {
        String ports = task.ports().isEmpty() ? "" : ", port " + task.ports();
        String health = "-".equals(task.health()) || !task.running() ? "" : ", " + task.health();
        return "%s on %s%s: %s%s".formatted(task.name(), task.host(), ports, task.state(), health);
    }

    private void checkDeployment(App app) {
        var failure = app.explanation()
                .failedDeployment()
                .filter(failed -> failed.path("version").asText().equals(version))
                .map(failed -> failed.path("message").asText());
        if (failure.isPresent() && !app.version().equals(version)) {
            throw FailedException.refused(
                    "The deployment of '%s' failed and is being rolled back.".formatted(id),
                    failure.get() + lastLines(app),
                    "See the change with 'moor diff %s'.".formatted(id));
        }
        if (app.explanation().deployment().map(AppDeployment::state).equals(Optional.of("failed"))) {
            var causes = causes();
            throw FailedException.refused(
                    "The deployment of '%s' failed.".formatted(id),
                    causes.external()
                            ? String.join(" ", causes.lines())
                            : failure.orElse("Another app in it missed its deadline; see 'moor deployments'.")
                                    + lastLines(app),
                    rollback(app).orElse("Fix the definition and run it again.")
                            + " To retry, run 'moor resume %s'.".formatted(id));
        }
    }

    private FailedException keepsFailing(App app) {
        var exit = app.explanation().exits().getFirst();
        var advice = exit.failedHealthCheck()
                ? "Check the health check's path, port and grace period, and read the output with 'moor logs %2$s --all-streams'. "
                : "Read the output with 'moor logs %2$s --all-streams' and see the next retry with 'moor describe %1$s'. ";
        return FailedException.refused(
                "'%s' keeps failing.".formatted(id),
                Stream.concat(Stream.of(exit.sentence().replaceFirst("\\.?$", ".")), failingChecks.stream())
                                .collect(Collectors.joining(" "))
                        + lastLines(app),
                advice.formatted(id, Task.name(exit.taskId()))
                        + rollback(app).orElse("Retries continue until you run 'moor rm %s'.".formatted(id)));
    }

    /** Returns the end of the log of the last instance that exited during this command. */
    private String lastLines(App app) {
        return app.explanation().exits().stream()
                .findFirst()
                .filter(any -> exitsSeen > 0)
                .map(exit -> services.sandbox(exit).lastLines())
                .orElse("");
    }

    /** Offers a rollback if the configuration has changed since the app was last healthy. */
    private Optional<String> rollback(App app) {
        if (app.explanation().json().path("lastHealthyVersion").asText().compareTo(app.configVersion()) >= 0) {
            return Optional.empty();
        }
        return services.history(id)
                .json()
                .optional("rollbackVersion")
                .map(target -> "Return to version %s with 'moor rollback %s'.".formatted(target.asText(), id));
    }
}
