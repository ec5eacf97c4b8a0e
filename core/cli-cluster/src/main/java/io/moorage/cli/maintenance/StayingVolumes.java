package io.moorage.cli.maintenance;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.MaintenanceApi.MachineAgent;
import io.moorage.protocol.api.MaintenanceApi.MachineStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the named volumes on machines with scheduled maintenance, which only a drain moves. */
final class StayingVolumes {
    private StayingVolumes() {}

    /** Returns a warning for each agent with such volumes. Without names, it covers the whole schedule. */
    static List<String> warnings(AskingVerb verb, List<String> names) {
        return scheduled(verb).stream()
                .filter(status -> names.isEmpty() || isNamed(status, names))
                .flatMap(status -> status.agents().stream())
                .flatMap(agent -> warning(verb, agent).stream())
                .toList();
    }

    /** A failure must not fail the command, and a caller may lack the right to read the status. */
    private static List<MachineStatus> scheduled(AskingVerb verb) {
        var request = ApiRequest.of(MaintenanceApi.GET_MAINTENANCE_STATUS);
        try {
            var answer = verb.master().send(request);
            return answer.ok() ? request.read(answer).machines() : List.of();
        } catch (FailedException failed) {
            verb.warn("Cannot check for named volumes, which maintenance does not move. " + failed.why());
            return List.of();
        }
    }

    private static boolean isNamed(MachineStatus status, List<String> names) {
        return Stream.concat(status.machine().hostname().stream(), status.machine().ip().stream())
                .anyMatch(name -> names.stream().anyMatch(name::equalsIgnoreCase));
    }

    private static Optional<String> warning(AskingVerb verb, MachineAgent agent) {
        int count =
                VolumeNotes.ofAgent(verb, verb.master(), agent.id()).volumes().size();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        "Agent '%1$s' has %2$s. Maintenance moves no volume, so the workloads wait while the machine is down. To move them, run 'moor drain %1$s' while it is up."
                                .formatted(agent.hostname(), Words.count(count, "named volume")));
    }
}
