package io.moorage.master.views;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.explain.causes.Causes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The workloads that are not ready, as the console lists them. */
final class NotReady {
    private NotReady() {}

    /**
     * Returns a line with the first cause for each of the workloads that are worst off.
     *
     * @param filter parameters of the workload list, each starting with {@code &}
     */
    static List<String> lines(MasterClient master, String filter, int workloadsMax) {
        var listed = Causes.read(
                        master,
                        "/moorage/v1/lists/workloads?sort=status&status=crashing,stuck,unschedulable,unhealthy,waiting,deploying,starting"
                                + filter)
                .path("items")
                .valueStream()
                .filter(row -> !row.path("message").asText().isEmpty())
                .toList();
        // An owner's cause repeats that of its part.
        var owners =
                listed.stream().map(row -> row.at("/details/owner").asText()).collect(Collectors.toSet());
        var rows = listed.stream()
                .filter(row -> !owners.contains(
                        row.path("kind").asText() + ":" + row.path("id").asText()))
                .map(row -> row.path("id").asText() + ": " + row.path("message").asText())
                .toList();
        return rows.size() <= workloadsMax
                ? rows
                : Stream.concat(
                                rows.stream().limit(workloadsMax),
                                Stream.of("More workloads are not ready. Run 'moor explain ID' for each."))
                        .toList();
    }
}
