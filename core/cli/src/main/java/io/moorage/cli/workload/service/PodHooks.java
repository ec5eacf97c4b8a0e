package io.moorage.cli.workload.service;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.workload.kind.RunHooks;
import io.moorage.cli.workload.kind.RunRequest;
import java.util.HashSet;
import java.util.Set;

/** The warnings, the watch and the public URLs of a pod in {@code moor run}. */
final class PodHooks implements RunHooks {
    private final Services services;
    private final RunRequest request;
    private final Set<String> knownExits = new HashSet<>();
    private boolean watching;
    private int exitsSeen;

    PodHooks(Services services, RunRequest request) {
        this.services = services;
        this.request = request;
    }

    @Override
    public void warn(String id) {
        services.warnOfDnsConflicts(id, request.verb());
    }

    /** Counts exits too, because a pod that restarts quickly can be ready whenever it is read. */
    @Override
    public boolean stayedUp(String id) {
        var status = services.status(id);
        if (status.shortestUptime().orElse(request.watch()).compareTo(request.watch()) >= 0) {
            return true;
        }
        for (var exit : status.exits().reversed()) {
            if (knownExits.add(exit.taskId() + exit.at()) && watching) {
                request.verb().say("  " + exit.sentence());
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
        services.printRoutes(id, request.verb());
    }
}
