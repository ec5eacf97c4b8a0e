package io.moorage.cli.workload.service;

import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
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
 * Follows one app until it is as it is wanted, and says each thing once as it happens. The master's events say when to look
 * again; where it streams none, we look once a second.
 */
public final class Following implements AutoCloseable {
    /** So often may one app crash before we stop hoping. */
    private static final int EXITS_MAX = 3;

    private static final Duration LOOK_AT_LEAST = Duration.ofSeconds(1);
    private static final Duration SLOW = Duration.ofSeconds(5);
    /** Many events come at once; one look serves all of them. */
    private static final Duration GATHER = Duration.ofMillis(5);

    private final Services services;
    private final Optional<EventStream> events;
    private final Consumer<String> say;
    private final Map<String, String> told = new HashMap<>();
    private final Set<String> exitsBefore = new HashSet<>();
    private long explainedAtNanos = System.nanoTime();
    private String waitingSaid = "";
    private int exitsSeen;
    private List<String> failingChecks = List.of();

    private Following(Services services, Optional<EventStream> events, Consumer<String> say) {
        this.services = services;
        this.events = events;
        this.say = say;
    }

    /** Begins before the change, so that nothing is missed. */
    public static Following of(MasterClient master, String appId, Consumer<String> say) {
        var services = new Services(master);
        Optional<EventStream> events;
        try {
            events = Optional.of(master.events("/moorage/v1/events"));
        } catch (FailedException none) {
            events = Optional.empty();
        }
        var following = new Following(services, events, say);
        services.app(appId).ifPresent(following::remember);
        return following;
    }

    private void remember(App app) {
        app.tasks().forEach(task -> told.put(task.id(), stage(task)));
        app.explanation().exits().forEach(exit -> exitsBefore.add(exit.taskId() + exit.at()));
    }

    /**
     * @param patience how long nothing may happen
     * @return the app as it settled
     */
    public App until(String appId, Duration patience) throws InterruptedException {
        return until(appId, patience, Duration.ZERO, "");
    }

    /**
     * Follows the app until it has settled or its deployment waits for the user.
     *
     * @param watch how long every instance must have been working
     * @param version the version being deployed; if empty, the version seen first
     */
    public App until(String appId, Duration patience, Duration watch, String version) throws InterruptedException {
        String deployed = version;
        long changedAt = System.nanoTime();
        var outage = new Outage(services.master(), patience, say);
        while (true) {
            App app = outage.bridge(() -> services.app(appId)
                    .orElseThrow(() -> FailedException.refused(
                            "'%s' no longer exists.".formatted(appId),
                            "The app was removed while this command was waiting.",
                            "List the apps with 'moor ps'.")));
            if (tell(app)) {
                changedAt = System.nanoTime();
            }
            tellWhyItWaits(app, System.nanoTime() - changedAt > SLOW.toNanos());
            deployed = deployed.isEmpty() ? app.version() : deployed;
            checkDeployment(app, deployed);
            // 'moor run' follows the other apps next, and reports their failures under their own IDs.
            boolean settled = app.settled() || (!version.isEmpty() && app.ownStepDone());
            if (app.onHold().isPresent()
                    || (settled
                            && app.explanation().shortestUptime().orElse(watch).compareTo(watch) >= 0)) {
                return app;
            }
            if (exitsSeen >= EXITS_MAX) {
                throw keepsFailing(app);
            }
            if (!settled && System.nanoTime() - changedAt > patience.toNanos()) {
                throw stuck(app, patience);
            }
            awaitNews();
        }
    }

    private void checkDeployment(App app, String version) {
        var failure = app.explanation()
                .failedDeployment()
                .filter(failed -> failed.path("version").asText().equals(version))
                .map(failed -> failed.path("message").asText());
        if (failure.isPresent() && !app.version().equals(version)) {
            throw FailedException.refused(
                    "The deployment of '%s' failed and is being rolled back.".formatted(app.id()),
                    failure.get(),
                    "See the change with 'moor diff %s'.".formatted(app.id()));
        }
        if (app.explanation()
                .deployment()
                .filter(open -> open.state().equals("failed"))
                .isPresent()) {
            throw FailedException.refused(
                    "The deployment of '%s' failed.".formatted(app.id()),
                    Optional.of(causes(app))
                            .filter(Causes::external)
                            .map(known -> String.join(" ", known.lines()))
                            .or(() -> failure)
                            .orElse("Another app in it missed its deadline; see 'moor deployments'."),
                    rollback(app).orElse("Fix the definition and run it again.")
                            + " To retry, run 'moor resume %s'.".formatted(app.id()));
        }
    }

    /** Offers a rollback if the configuration has changed since the app was last healthy. */
    private Optional<String> rollback(App app) {
        if (app.explanation().json().path("lastHealthyVersion").asText().compareTo(app.configVersion()) >= 0) {
            return Optional.empty();
        }
        return services.history(app.id())
                .json()
                .optional("rollbackVersion")
                .map(version -> "Return to version %s with 'moor rollback %s'.".formatted(version.asText(), app.id()));
    }

    private void awaitNews() throws InterruptedException {
        if (events.isEmpty() || events.get().over()) {
            // A bounded wait for a master that streams nothing; there is no event to wait for.
            java.util.concurrent.locks.LockSupport.parkNanos(LOOK_AT_LEAST.toNanos());
            return;
        }
        EventStream stream = events.get();
        Optional<EventStream.Event> event = stream.next(LOOK_AT_LEAST);
        while (event.isPresent()) {
            event = stream.next(GATHER);
        }
    }

    private boolean tell(App app) {
        boolean news = false;
        for (Task task : app.tasks()) {
            String stage = stage(task);
            if (!stage.equals(told.put(task.id(), stage))) {
                say.accept("  " + stage);
                news = true;
            }
        }
        List<Explanation.Exit> exits = app.explanation().exits();
        for (Explanation.Exit exit : exits.reversed()) {
            if (exitsBefore.add(exit.taskId() + exit.at())) {
                say.accept("  " + exit.sentence());
                exitsSeen++;
                news = true;
            }
        }
        if (app.unhealthy() > 0) {
            failingChecks = app.explanation().failingChecks();
        }
        return news;
    }

    private void tellWhyItWaits(App app, boolean slow) {
        long now = System.nanoTime();
        if (app.settled() || now - explainedAtNanos < LOOK_AT_LEAST.toNanos()) {
            return;
        }
        explainedAtNanos = now;
        var causes = causes(app);
        // Exits are printed as they happen, and a check that has no result yet is worth a line only after a while.
        boolean useful = causes.blocked() || (exitsSeen == 0 && (slow || app.unhealthy() > 0));
        String text = useful ? String.join("\n  ", causes.lines()) : "";
        if (!text.isEmpty() && !text.equals(waitingSaid)) {
            say.accept("  waiting: " + text);
            waitingSaid = text;
        }
    }

    private Causes causes(App app) {
        return Causes.of(services.master(), Services.KIND, app.id());
    }

    private static String stage(Task task) {
        String ports = task.ports().isEmpty() ? "" : ", port " + task.ports();
        String health = "-".equals(task.health()) || !task.running() ? "" : ", " + task.health();
        return "%s on %s%s: %s%s".formatted(task.name(), task.host(), ports, task.state(), health);
    }

    private FailedException keepsFailing(App app) {
        boolean unhealthy = app.explanation().exits().getFirst().failedHealthCheck();
        return FailedException.refused(
                "'%s' keeps failing.".formatted(app.id()),
                Stream.concat(
                                app.explanation().exits().stream()
                                        .limit(1)
                                        .map(exit -> exit.sentence().replaceFirst("\\.?$", ".")),
                                failingChecks.stream())
                        .collect(Collectors.joining(" ")),
                (unhealthy
                                        ? "Check the health check's path, port and grace period, and read the output with 'moor logs %1$s'. "
                                        : "Read the output with 'moor logs %1$s --stderr' and see the next retry with 'moor describe %1$s'. ")
                                .formatted(app.id())
                        + rollback(app)
                                .orElseGet(() -> "Retries continue until you run 'moor rm %s'.".formatted(app.id())));
    }

    private FailedException stuck(App app, Duration patience) {
        var causes = causes(app);
        List<String> sentences = causes.before(app.explanation().sentencesBeside(causes));
        return FailedException.refused(
                "Timed out waiting for '%s': %d of %d running.".formatted(app.id(), app.running(), app.instances()),
                String.join(" ", sentences) + " No progress for %s.".formatted(Words.duration(patience)),
                rollback(app)
                        .orElseGet(() ->
                                "The app will start when possible. Run 'moor explain %s' to see why it is waiting, or 'moor rm %s' to remove it."
                                        .formatted(app.id(), app.id())));
    }

    @Override
    public void close() {
        events.ifPresent(EventStream::close);
    }
}
