package io.moorage.master.volumes;

import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.BackupApi.RestoredVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of the restore report that shows what the confirmation does with volumes that differ from the backup. */
public record RestoredVolumes(
        List<RestoredVolume> reattached, List<RestoredVolume> unowned, List<RestoredVolume> destroyed) {

    public static RestoredVolumes of(VolumeSurvey survey, List<WorkloadRow> workloads) {
        var reattached = new ArrayList<RestoredVolume>();
        var unowned = new ArrayList<RestoredVolume>();
        var byInstance = survey.byBinding().values().stream()
                .filter(parts -> survey.isFound(parts.getFirst(), true)
                        || attached(survey, parts.getFirst()).isPresent())
                .collect(Collectors.groupingBy(parts -> List.of(
                        parts.getFirst().role().value(),
                        attached(survey, parts.getFirst())
                                .orElse(parts.getFirst().key()))));
        for (var rivals : byInstance.values()) {
            rivals.sort(Comparator.comparing(
                            (List<AgentVolume> parts) -> parts.getFirst().active())
                    .thenComparing(parts -> survey.isFound(parts.getFirst(), true))
                    .thenComparingLong(parts -> parts.getFirst().createdMillis())
                    .reversed());
            for (int rank = 0; rank < rivals.size(); rank++) {
                for (var volume : rivals.get(rank)) {
                    var workload = VolumeSurvey.workload(volume, workloads).map(WorkloadRow::id);
                    if (rank > 0) {
                        unowned.add(row(volume, workload, "is outdated; its instance has another volume"));
                    } else if (survey.isFound(volume, true) && workload.isPresent()) {
                        reattached.add(row(volume, workload, "returns to '%s'".formatted(workload.get())));
                    } else if (survey.isFound(volume, true)) {
                        unowned.add(row(
                                volume, workload, "was made for '%s', which the backup lacks".formatted(volume.key())));
                    }
                }
            }
        }
        var byId = Comparator.comparing(RestoredVolume::volumeId);
        reattached.sort(byId);
        unowned.sort(byId);
        return new RestoredVolumes(reattached, unowned, destroyed(survey));
    }

    private static Optional<String> attached(VolumeSurvey survey, AgentVolume volume) {
        return survey.binding(volume).filter(binding -> binding.is("attached")).map(binding -> binding.text("key"));
    }

    private static List<RestoredVolume> destroyed(VolumeSurvey survey) {
        return survey.missing().stream()
                .filter(binding -> binding.is("attached"))
                .map(binding -> new RestoredVolume(
                        binding.text("agentId"),
                        binding.text("hostname"),
                        binding.text("id") + ".0",
                        binding.text("role"),
                        binding.text("workload"),
                        "of '%s' was deleted after the backup".formatted(binding.text("workload"))))
                .toList();
    }

    private static RestoredVolume row(AgentVolume volume, Optional<String> workload, String description) {
        return new RestoredVolume(
                volume.agent().id().value(),
                volume.agent().hostname(),
                volume.id(),
                volume.role().value(),
                workload.orElse(""),
                description);
    }
}
