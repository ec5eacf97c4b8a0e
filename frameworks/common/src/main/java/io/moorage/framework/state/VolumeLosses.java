package io.moorage.framework.state;

import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import io.moorage.workload.volume.VolumeOwner;
import io.moorage.workload.volume.VolumeSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Stores and reports each workload's latest loss of persistent volumes. */
public final class VolumeLosses {
    private static final Duration SHOWN_FOR = Duration.ofDays(30);

    private final StateTable<Loss> losses;
    private final PersistentVolumes volumes;

    private record Loss(Instant at, String agent, List<String> paths) {
        String sentence() {
            return "Agent %s was marked gone at %s, and the data of the persistent %s '%s' on it is lost."
                    .formatted(agent, at, paths.size() == 1 ? "volume" : "volumes", String.join("', '", paths));
        }
    }

    public VolumeLosses(StateStore store, PersistentVolumes volumes) {
        losses = store.table(PersistentVolumes.TABLE + ".lost", Loss.class);
        this.volumes = volumes;
    }

    /**
     * Observes an event before {@link PersistentVolumes#on} does, which makes each loss count once.
     *
     * @param consequence returns a sentence on what happens to a workload next
     */
    public void on(
            Turn turn, SchedulerEvent event, VolumeOwner owner, Notifier notifier, UnaryOperator<String> consequence) {
        if (!(event instanceof SchedulerEvent.AgentRecovered agent && agent.fate() == AgentFate.GONE)) {
            return;
        }
        var byWorkload = volumes.withPrefix("").stream()
                .filter(binding ->
                        binding.agentId().equals(agent.agentId()) && binding.state() != VolumeBinding.State.LOST)
                .collect(Collectors.groupingBy(
                        binding -> owner.workloadOf(binding.key()).orElse(""), TreeMap::new, Collectors.toList()));
        byWorkload.keySet().removeIf(id -> !owner.exists(id));
        byWorkload.forEach((id, bindings) -> {
            var loss = new Loss(
                    turn.now().truncatedTo(ChronoUnit.SECONDS),
                    AgentLabel.of(agent.agentId(), bindings.getFirst().host()),
                    bindings.stream()
                            .flatMap(binding -> binding.volumes().stream())
                            .map(VolumeSpec::containerPath)
                            .distinct()
                            .toList());
            losses.put(id, loss);
            notifier.lostData(turn, id, loss.sentence(), consequence.apply(id));
        });
    }

    /** Adds a recent loss to the workload's row. */
    public ListEntry addTo(ListEntry entry, String id, Instant now) {
        return losses.get(id)
                .filter(loss -> loss.at().plus(SHOWN_FOR).isAfter(now))
                .map(loss -> entry.lostData(loss.sentence())
                        .event(loss.at(), true, "lost the data of a persistent volume on agent " + loss.agent()))
                .orElse(entry);
    }

    /** Takes note that a workload was removed. */
    public void forget(String id) {
        losses.remove(id);
    }
}
