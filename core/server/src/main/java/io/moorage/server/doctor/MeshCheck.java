package io.moorage.server.doctor;

import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.MeshApi;
import java.util.List;
import java.util.function.Consumer;

/** Reports blocked ports, wrong MTUs and a single relay in the mesh, and agents that are not in it. */
record MeshCheck(Consumer<String> good, Consumer<String> warning, Consumer<String> bad) {
    private static final int PROBLEMS_MAX = 10;

    void run(MeshApi.Mesh mesh) {
        List<String> problems = mesh.members().stream()
                .flatMap(member -> member.problems().stream()
                        .map(problem ->
                                ControlCharacters.escapeLine("on '%s': %s".formatted(member.hostname(), problem))))
                .toList();
        problems.stream().limit(PROBLEMS_MAX).forEach(bad);
        if (problems.size() > PROBLEMS_MAX) {
            bad.accept("%d more problems; see 'moor describe AGENT'.".formatted(problems.size() - PROBLEMS_MAX));
        }
        if (!mesh.outside().isEmpty()) {
            bad.accept(
                    "missing on %s, whose traffic is not encrypted and whose tasks cannot reach the members. Run 'moor setup --mesh' there."
                            .formatted(AgentRuntimes.hosts(mesh.outside())));
        }
        if (!mesh.members().isEmpty() && mesh.range().isEmpty()) {
            bad.accept(
                    "the leader has no --mesh-range, so no agent can join. Run 'moor setup master --mesh' on every master's host.");
        }
        var relays = mesh.members().stream()
                .filter(member -> member.relay() && member.connected())
                .toList();
        if (relays.size() == 1 && mesh.members().stream().anyMatch(member -> member.relayed() > 0)) {
            warning.accept(ControlCharacters.escapeLine(
                    "'%s' is the only relay, so some hosts lose each other with it. Set agent.plugin.mesh.relay=true on a second host that all can reach."
                            .formatted(relays.getFirst().hostname())));
        }
        if (problems.isEmpty() && !mesh.members().isEmpty()) {
            good.accept("%s; %d paths are direct and %d relayed."
                    .formatted(
                            Words.count(mesh.members().size(), "member"),
                            mesh.members().stream()
                                    .mapToInt(MeshApi.MeshMember::direct)
                                    .sum(),
                            mesh.members().stream()
                                    .mapToInt(MeshApi.MeshMember::relayed)
                                    .sum()));
        }
    }
}
