package io.moorage.service.engine;

import io.moorage.api.GroupMemberKind;
import io.moorage.api.HealthResult;
import io.moorage.api.TaskState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AddressVariables;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.PodDefinition;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.Verdict.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the checks that an app's instances fail, and the likely cause of a stalled deployment. */
final class Diagnosis {
    /** The time of an exit comes from the agent's clock. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    private static final Duration REPLACEMENT_WINDOW = Duration.ofMinutes(5);

    private Diagnosis() {}

    static String cause(App app, ServiceState state, Optional<OfferLedger> ledger) {
        var exit = state.history(app.id()).exits().stream()
                .filter(one -> !one.version().isBefore(app.configVersion()))
                .limit(1)
                .map(Exit::sentence);
        var offers = ledger.stream()
                .flatMap(known -> known.sentences().stream().map(miss -> shortage(app, known) + miss))
                .limit(1);
        var causes = Stream.of(
                        failingChecks(app, state.instances(app.id())).stream(),
                        exit,
                        state.preparations().obstacle(app.id()).stream(),
                        offers)
                .flatMap(Function.identity())
                .toList();
        return causes.isEmpty() ? "Its new instances have not started." : String.join(" ", causes);
    }

    /** Offers do not show whether an agent is too small, in use or limited by a quota. Only the master can tell. */
    private static String shortage(App app, OfferLedger ledger) {
        return Stream.of(Reason.CPUS, Reason.MEMORY, Reason.DISK, Reason.GPUS)
                        .anyMatch(ledger.rejectedLast()::containsKey)
                ? "No agent offered role '%s' enough resources: "
                        .formatted(app.definition().roles().role().value())
                : "";
    }

    static List<String> failingChecks(App app, List<Instance> instances) {
        var running = instances.stream()
                .filter(one -> one.running() && app.matches(one))
                .filter(one -> !one.stopping() || one.details().failed())
                .toList();
        var sentences = new ArrayList<String>();
        long unhealthy = running.stream()
                .filter(one -> one.checked() && !one.healthy().orElse(false))
                .count();
        if (unhealthy > 0) {
            var defined = app.definition().healthChecks();
            var checks = IntStream.range(0, defined.size())
                    .filter(index -> running.stream().anyMatch(one -> mayFail(one, index)))
                    .mapToObj(defined::get)
                    .map(check -> " (" + describe(check) + ")")
                    .collect(Collectors.joining(" or"));
            var failure = running.stream()
                    .flatMap(one -> healthFailure(one).stream())
                    .findFirst()
                    .map(text -> ": " + text.replaceFirst("\\.$", ""))
                    .orElse("");
            sentences.add("%s not passing the health check%s%s."
                    .formatted(Explanation.instancesAre(unhealthy), checks, failure));
            if (!failure.isEmpty()
                    && !failure.contains("status")
                    && app.definition().tasks().stream().anyMatch(Diagnosis::checksListeningPort)) {
                sentences.add(
                        running.stream().anyMatch(Instance::failsChecks)
                                ? "The program must listen on 0.0.0.0, at the port in $PORT."
                                : "It may still be starting. If not, make it listen on 0.0.0.0, at the port in $PORT.");
            }
        }
        var unready = running.stream()
                .map(Instance::serving)
                .filter(one -> !one.ready())
                .toList();
        app.rollout()
                .readiness()
                .filter(check -> !unready.isEmpty())
                .ifPresent(check -> sentences.add("%s not passing the readiness check '%s' (%s %.200s): %s."
                        .formatted(
                                Explanation.instancesAre(unready.size()),
                                check.name(),
                                check.protocol(),
                                check.path(),
                                unready.getFirst()
                                        .lastStatus()
                                        .map(status -> "status " + status)
                                        .orElse("no response"))));
        exitedSidecars(app, instances).ifPresent(sentences::add);
        return sentences;
    }

    /** Returns a warning if instances run without a sidecar: one that is restarting, or that has exited with code 0 for good. */
    static Optional<String> exitedSidecars(App app, List<Instance> instances) {
        var sidecars = app.definition().pod().stream()
                .flatMap(pod -> pod.containers().stream())
                .filter(container -> container.kind() == GroupMemberKind.SIDECAR)
                .map(PodDefinition.Container::name)
                .collect(Collectors.toSet());
        return instances.stream()
                .filter(one -> !sidecars.isEmpty() && one.running() && !one.stopping())
                .flatMap(one -> one.details().containers().stream())
                .filter(container -> container.restarting()
                        || (container.state() == TaskState.TASK_FINISHED && sidecars.contains(container.name())))
                .findFirst()
                .map(container -> container.restarting()
                        ? "Degraded: " + container.restartSentence().orElseThrow()
                        : "Degraded: sidecar '%s' has exited with code 0 and is not restarted. Run 'moor restart %s'."
                                .formatted(container.name(), app.id()));
    }

    /** Returns the text of the health check that has failed most often in a row. */
    static Optional<String> healthFailure(Instance instance) {
        return instance.details().healthResults().stream()
                .filter(result -> !result.alive() || result.consecutiveFailures() > 0)
                .max(Comparator.comparingInt(HealthResult::consecutiveFailures))
                .map(HealthResult::lastFailureCause)
                .filter(cause -> !cause.isEmpty());
    }

    /**
     * Returns the latest exit if it explains the app's present state: the launch is delayed because of it, or its
     * replacement has started but does not work yet.
     */
    static Optional<Exit> currentExit(App app, List<Instance> instances, AppHistory history, boolean delayed) {
        return history.exits().stream()
                .findFirst()
                .filter(exit -> delayed
                        || (!exit.version().isBefore(app.configVersion())
                                && instances.stream().anyMatch(one -> replaces(one, exit))));
    }

    private static boolean replaces(Instance instance, Exit exit) {
        return instance.serving().workingSince().isEmpty()
                && !instance.unreachable()
                && !instance.stopping()
                && instance.stagedAt().isAfter(exit.at().minus(CLOCK_SKEW))
                && instance.stagedAt().isBefore(exit.at().plus(REPLACEMENT_WINDOW));
    }

    private static boolean mayFail(Instance instance, int check) {
        var results = instance.details().healthResults();
        if (check >= results.size()) {
            return true;
        }
        // A check that has no result yet is not the cause while another one fails.
        boolean failures = results.stream().anyMatch(result -> result.consecutiveFailures() > 0);
        return failures
                ? results.get(check).consecutiveFailures() > 0
                : !results.get(check).alive();
    }

    private static boolean checksListeningPort(AppDefinition task) {
        return task.behavior().variables().port() == AddressVariables.Port.LISTENING
                && task.healthChecks().stream()
                        .anyMatch(check -> check.portIndex().isPresent());
    }

    private static String describe(HealthCheckDefinition check) {
        return "%s %.200s"
                .formatted(
                        check.protocol().name().replace("MESOS_", ""),
                        check.protocol().http() ? check.path() : check.command())
                .strip();
    }
}
