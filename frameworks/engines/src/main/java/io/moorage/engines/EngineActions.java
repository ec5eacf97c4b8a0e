package io.moorage.engines;

import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Controller;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Action.Result;
import io.moorage.workload.kind.Change;
import java.util.List;
import java.util.Optional;

/** The actions of engines. */
record EngineActions(Clusters clusters, Controller controller) {
    static final String PAUSED = "No task is replaced for an update until 'moor resume'.";

    List<Action> all() {
        return List.of(
                Action.restart((change, arguments) -> {
                            controller.restart(cluster(change));
                            return Result.done("Restarting %s.".formatted(change.id()));
                        })
                        .describedAs("Replace all tasks, as in an update. Running jobs can be lost.")
                        .unavailableWhen(
                                (turn, id) -> obstacle(id, clusters.isPaused(id), "it is paused. Resume it first")),
                Action.kill((change, arguments) -> {
                            controller.stopAll(change.turn(), cluster(change));
                            return Result.done(
                                    "Stopping the tasks of %1$s; they are replaced. To remove it: moor rm %1$s"
                                            .formatted(change.id()));
                        })
                        .describedAs("Stop all tasks without draining them. They are replaced.")
                        .unavailableWhen((turn, id) -> obstacle(id, false, "")),
                Action.pause((change, arguments) -> {
                            clusters.setPaused(change.id(), true);
                            return Result.done("Paused %s. %s".formatted(change.id(), PAUSED));
                        })
                        .describedAs(
                                "Replace no task for an update. Scaling and the replacement of failed tasks continue.")
                        .unavailableWhen((turn, id) -> obstacle(id, clusters.isPaused(id), "it is already paused")),
                Action.resume((change, arguments) -> {
                            clusters.setPaused(change.id(), false);
                            return Result.done("Resumed %s.".formatted(change.id()));
                        })
                        .unavailableWhen((turn, id) -> obstacle(id, !clusters.isPaused(id), "it is not paused")));
    }

    private Optional<String> obstacle(String id, boolean applies, String reason) {
        return clusters.exists(id)
                ? Optional.of(reason).filter(any -> applies)
                : Optional.of("it was removed. Start it with 'moor run'");
    }

    private Cluster cluster(Change change) {
        return clusters.find(change.id()).orElseThrow();
    }
}
