package io.moorage.cli.workload.service;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.kind.RunHooks;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The warnings, the watch and the public URLs of a pod in {@code moor run}. */
final class PodHooks implements RunHooks {
    private final Services services;
    private final Verb verb;
    private final Duration watch;
    private final Optional<String> version;
    private final Set<String> knownExits = new HashSet<>();
    private boolean watching;
    private int exitsSeen;

    /** With a {@code version}, the wait fails if the deployment of that version does. */
    PodHooks(Services services, Verb verb, Duration watch, Optional<String> version) {
        this.services = services;
        this.verb = verb;
        this.watch = watch;
        this.version = version;
    }

    @Override
    public boolean onHold(String id) {
        return version.isPresent()
                && checkedStatus(id)
                        .deployment()
                        .flatMap(open -> open.onHold(id))
                        .isPresent();
    }

    private Explanation checkedStatus(String id) {
        var status = services.status(id);
        status.failedDeployment()
                .filter(failed ->
                        version.equals(Optional.of(failed.path("version").asText())))
                .ifPresent(failed -> {
                    var exit = status.exits().stream()
                            .findFirst()
                            .filter(last -> last.at().compareTo(version.orElseThrow()) > 0);
                    throw FailedException.refused(
                            "The deployment of 'pod:%s' failed%s."
                                    .formatted(
                                            id,
                                            version.get().equals(services.podVersion(id))
                                                    ? ""
                                                    : " and is being rolled back"),
                            failed.path("message").asText()
                                    + exit.map(last -> services.sandbox(last).lastLines())
                                            .orElse(""),
                            "See the change with 'moor diff pod:%s'.".formatted(id));
                });
        return status;
    }

    @Override
    public void warn(String id) {
        services.warnOfDnsConflicts(id, verb);
    }

    /** Counts exits too, because a pod that restarts quickly can be ready whenever it is read. */
    @Override
    public boolean stayedUp(String id) {
        var status = checkedStatus(id);
        if (status.shortestUptime().orElse(watch).compareTo(watch) >= 0) {
            return true;
        }
        for (var exit : status.exits().reversed()) {
            if (knownExits.add(exit.taskId() + exit.at()) && watching) {
                verb.say("  " + exit.sentence());
                exitsSeen++;
            }
        }
        watching = true;
        if (exitsSeen >= AppFollower.EXITS_MAX) {
            var exit = status.exits().getFirst();
            throw FailedException.refused(
                    "'pod:%s' keeps failing.".formatted(id),
                    exit.sentence() + services.sandbox(exit).lastLines(),
                    "Read the output with 'moor logs pod:%s --previous'.".formatted(id));
        }
        return false;
    }

    @Override
    public void finish(String id) {
        version.flatMap(any -> services.deployment(id))
                .flatMap(open -> open.onHold(id))
                .ifPresent(verb::say);
        services.printRoutes(id, verb);
    }
}
