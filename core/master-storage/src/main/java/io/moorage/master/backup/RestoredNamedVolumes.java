package io.moorage.master.backup;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.protocol.api.BackupApi.RestoredVolume;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** The part of the restore report that says where each named volume's data is. */
final class RestoredNamedVolumes {
    private RestoredNamedVolumes() {}

    static List<RestoredVolume> of(ClusterState state) {
        return state.decided().volumes().all().stream()
                .filter(volume -> volume.destroyedAt().isEmpty())
                .sorted(Comparator.comparing(NamedVolume::role, Role.BY_TREE).thenComparing(NamedVolume::name))
                .map(volume -> new RestoredVolume(
                        volume.holder().map(AgentId::value).orElse(""),
                        volume.holder()
                                .flatMap(state.decided()::agent)
                                .map(AdmittedAgent::hostname)
                                .orElse(""),
                        volume.name(),
                        volume.role().value(),
                        volume.users().isEmpty()
                                ? ""
                                : volume.users().getLast().placement().workload(),
                        "generation %d %s; %s%s"
                                .formatted(
                                        volume.generation(),
                                        location(state, volume),
                                        volume.newestSnapshot()
                                                .map(snapshot -> "snapshot of "
                                                        + snapshot.at().truncatedTo(ChronoUnit.SECONDS))
                                                .orElse("no snapshot"),
                                        volume.unconfirmed() ? "; not yet compared with the store" : "")))
                .toList();
    }

    private static String location(ClusterState state, NamedVolume volume) {
        if (volume.holder().isEmpty()) {
            return "has no agent yet";
        }
        return volume.holder()
                .flatMap(state::agent)
                .filter(LiveAgent::connected)
                .flatMap(LiveAgent::volumes)
                .map(copies -> copies.find(volume.id(), volume.generation(), VolumeCopy.State.CURRENT)
                                .isPresent()
                        ? "is on its agent"
                        : "is MISSING on its agent")
                .orElse("waits for its agent, or for 'moor volume recover'");
    }
}
