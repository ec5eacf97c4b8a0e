package io.moorage.service.engine;

import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.workload.offer.OfferLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the checks that an app's instances fail, and the likely cause of a stalled deployment. */
final class Diagnosis {
    private Diagnosis() {}

    static String cause(App app, ServiceState state, Optional<OfferLedger> ledger) {
        var exit = state.history(app.id()).exits().stream()
                .filter(one -> !one.version().isBefore(app.configVersion()))
                .limit(1)
                .map(Exit::sentence);
        var offers =
                ledger.stream().flatMap(known -> known.sentences().stream()).limit(1);
        var causes = Stream.of(failingChecks(app, state.instances(app.id())).stream(), exit, offers)
                .flatMap(Function.identity())
                .toList();
        return causes.isEmpty() ? "Its new instances have not started." : String.join(" ", causes);
    }

    static List<String> failingChecks(App app, List<Instance> instances) {
        var running = instances.stream()
                .filter(one -> one.running() && !one.stopping() && app.matches(one))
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
            sentences.add("%s not passing the health check%s.".formatted(Explanation.instancesAre(unhealthy), checks));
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
        return sentences;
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

    private static String describe(HealthCheckDefinition check) {
        return "%s %.200s"
                .formatted(check.protocol(), check.protocol().http() ? check.path() : check.command())
                .strip();
    }
}
