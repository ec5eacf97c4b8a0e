package io.moorage.master.volumes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.engine.state.Sight;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A persistent volume with its owner, as a row of the list of volumes. */
public final class VolumeRow {
    public static final Listing<ObjectNode> LIST = new Listing<>(
                    "id",
                    Comparator.comparing((ObjectNode row) -> row.path("id").asText())
                            .thenComparing(row -> row.path("agentId").asText())
                            .thenComparing(row -> row.path("role").asText()))
            .search(row -> List.of("id", "hostname", "role", "owner", "workload").stream()
                    .map(field -> row.path(field).asText())
                    .toList())
            .status(row -> row.path("status").asText(), List.of("in-use", "idle", "kept", "unowned", "deleting"))
            .filter("role", text -> {
                var wanted = new Role(text);
                return row -> new Role(row.path("role").asText()).within(wanted);
            })
            .equal("workload", row -> row.path("workload").asText())
            .equal("agentId", row -> row.path("agentId").asText())
            .sort("id", row -> row.path("id").asText())
            .sort("hostname", row -> row.path("hostname").asText())
            .sort("role", row -> row.path("role").asText())
            .sort("owner", row -> row.path("owner").asText())
            .sort("sizeMib", row -> row.path("sizeMib").asDouble())
            .sort("keptUntil", row -> row.path("keptUntil").textValue());

    private final VolumeSurvey survey;
    private final AgentVolume volume;

    VolumeRow(VolumeSurvey survey, AgentVolume volume) {
        this.survey = survey;
        this.volume = volume;
    }

    public String id() {
        return volume.id();
    }

    public Role role() {
        return volume.role();
    }

    /** Returns the plugin that manages the volume, if it has a binding. */
    public Optional<PluginId> plugin() {
        return survey.binding(volume).map(VolumeSurvey.Binding::plugin);
    }

    AgentVolume volume() {
        return volume;
    }

    /** Returns whether one of the workload's instances owns the volume. */
    boolean belongsTo(String workload) {
        return survey.binding(volume)
                .filter(binding ->
                        binding.is("attached") && binding.text("workload").equals(workload))
                .isPresent();
    }

    public Optional<String> bindingId() {
        return volume.bindingId();
    }

    /** Returns the command by which an operator destroys a volume that no plugin manages. */
    public String destroyCommand() {
        return "moor volume destroy %s %s %s".formatted(volume.agent().id().value(), role().value(), id());
    }

    /** Leaves out the names of frameworks and workloads that the caller may not see. */
    public ObjectNode toJson(Sight sight, Predicate<PluginId> seesPlugin) {
        var state = survey.state();
        var binding = survey.binding(volume).filter(known -> seesPlugin.test(known.plugin()));
        var task = volume.task()
                .filter(known -> sight.tasksInRole(state, known.key().frameworkId(), known.role()));
        var workload = binding.map(known -> known.text("workload")).orElse("");
        var status = status();
        var other = volume.framework(state).filter(name -> task.isPresent() || sight.equals(Sight.ALL));
        var json = JsonText.object()
                .put("id", id())
                .put("agentId", volume.agent().id().value())
                .put("hostname", volume.agent().hostname())
                .put("role", role().value())
                .put("path", volume.path())
                .put("sizeMib", volume.sizeMib())
                .put("status", status)
                .put("workload", workload)
                .put(
                        "owner",
                        status.equals("unowned")
                                ? ""
                                : workload.isEmpty() ? other.or(volume::creator).orElse("") : workload);
        task.ifPresent(
                known -> json.put("frameworkId", known.key().frameworkId().value())
                        .put("taskId", known.key().taskId().value()));
        binding.ifPresent(known -> {
            json.put("plugin", known.plugin().value());
            for (var field : List.of("detachedAt", "keptUntil", "adoptable", "replaced")) {
                if (known.json().has(field)) {
                    json.set(field, known.json().get(field));
                }
            }
        });
        return json;
    }

    private String status() {
        var reported = survey.binding(volume)
                .map(binding -> binding.text("status"))
                .orElseGet(() -> abandoned() ? "unowned" : "idle");
        return reported.equals("idle") && volume.used() ? "in-use" : reported;
    }

    /** Volumes of operators and of Mesos frameworks have no recorded owner, so they never count as abandoned. */
    private boolean abandoned() {
        var framework = volume.framework(survey.state());
        return volume.bindingId().isPresent()
                && (survey.plugin(volume).isPresent()
                        || framework
                                .map(name -> !VolumeIndex.frameworkNames(survey.state())
                                        .contains(name))
                                .orElse(survey.unavailable().isEmpty()));
    }
}
