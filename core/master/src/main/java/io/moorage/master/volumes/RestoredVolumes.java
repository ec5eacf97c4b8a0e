package io.moorage.master.volumes;

import io.moorage.master.lists.WorkloadRow;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of the restore report that shows what the confirmation does with volumes that differ from the backup. */
public final class RestoredVolumes {
    private RestoredVolumes() {}

    /** Adds {@code reattachedVolumes}, {@code unownedVolumes} and {@code destroyedVolumes}. */
    public static void addTo(JsonObject report, VolumeSurvey survey, List<WorkloadRow> workloads) {
        var reattached = new ArrayList<JsonObject>();
        var unowned = new ArrayList<JsonObject>();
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
                        unowned.add(json(volume, workload, "is outdated; its instance has another volume"));
                    } else if (survey.isFound(volume, true) && workload.isPresent()) {
                        reattached.add(json(volume, workload, "returns to '%s'".formatted(workload.get())));
                    } else if (survey.isFound(volume, true)) {
                        unowned.add(json(
                                volume, workload, "was made for '%s', which the backup lacks".formatted(volume.key())));
                    }
                }
            }
        }
        var byId = Comparator.comparing((JsonObject row) -> row.getString("volumeId"));
        reattached.sort(byId);
        unowned.sort(byId);
        report.put("reattachedVolumes", reattached)
                .put("unownedVolumes", unowned)
                .put("destroyedVolumes", destroyed(survey));
    }

    private static Optional<String> attached(VolumeSurvey survey, AgentVolume volume) {
        return survey.binding(volume).filter(binding -> binding.is("attached")).map(binding -> binding.text("key"));
    }

    private static List<JsonObject> destroyed(VolumeSurvey survey) {
        return survey.missing().stream()
                .filter(binding -> binding.is("attached"))
                .map(binding -> JsonObject.of(
                        "agentId", binding.text("agentId"),
                        "hostname", binding.text("hostname"),
                        "volumeId", binding.text("id") + ".0",
                        "role", binding.text("role"),
                        "workload", binding.text("workload"),
                        "description", "of '%s' was deleted after the backup".formatted(binding.text("workload"))))
                .toList();
    }

    private static JsonObject json(AgentVolume volume, Optional<String> workload, String description) {
        return JsonObject.of(
                "agentId", volume.agent().id().value(),
                "hostname", volume.agent().hostname(),
                "volumeId", volume.id(),
                "role", volume.role().value(),
                "workload", workload.orElse(""),
                "description", description);
    }
}
