package io.moorage.engine.volumes;

import io.moorage.api.FrameworkId;
import io.moorage.api.demand.Demand;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The machines that node pools should rent for volumes. Schedulers cannot ask for them, because their tasks are bound to the holder. */
public final class VolumeDemand {
    /** Bounds the work of one survey. */
    private static final int GROUPS_MAX = 64;

    private VolumeDemand() {}

    /** Returns a demand for each group of volumes that has a workload, needs another agent and finds none. */
    public static Map<FrameworkId, List<Demand>> of(
            View view, Sharing sharing, List<MachineTemplate> templates, Instant now) {
        var demands = new LinkedHashMap<FrameworkId, List<Demand>>();
        var waiting = new WaitingUsers(view, sharing.demands(), now);
        var seen = new HashSet<String>();
        int groups = 0;
        for (var volume : view.decided().volumes().all()) {
            var group = groups == GROUPS_MAX || seen.contains(volume.id())
                    ? List.<NamedVolume>of()
                    : needingAgent(waiting, volume);
            var user = group.stream()
                    .flatMap(member -> member.users().stream())
                    .max(Comparator.comparing(NamedVolume.User::running));
            if (user.isPresent()) {
                group.forEach(member -> seen.add(member.id()));
                var placement = new VolumePlacement(view.state(), view.config(), group);
                var shape = placement.onNewMachine(templates);
                groups += shape.isPresent() ? 1 : 0;
                if (shape.isPresent()
                        && placement.choose(agent -> true).target().isEmpty()) {
                    demands.computeIfAbsent(user.get().frameworkId(), any -> new ArrayList<>())
                            .add(Demand.of("volume " + volume.id(), volume.role(), shape.get(), volume.createdAt()));
                }
            }
        }
        return demands;
    }

    private static List<NamedVolume> needingAgent(WaitingUsers waiting, NamedVolume volume) {
        var state = waiting.view().state();
        if (volume.holder().isEmpty()) {
            return volume.state() == NamedVolume.State.RESTORING
                            && !volume.unconfirmed()
                            && volume.source()
                                    .filter(VolumeSource.Snapshot.class::isInstance)
                                    .isPresent()
                    ? VolumeFacts.group(state, volume)
                    : List.of();
        }
        boolean draining = volume.holder()
                .flatMap(state.decided()::agent)
                .filter(AdmittedAgent::draining)
                .isPresent();
        var group = waiting.stranded(volume).orElseGet(() -> draining ? VolumeMoves.group(state, volume) : List.of());
        return VolumeMoves.canStart(state, group) ? group : List.of();
    }
}
