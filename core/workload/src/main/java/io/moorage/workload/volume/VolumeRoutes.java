package io.moorage.workload.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.volume.VolumeBinding.State;
import java.util.List;
import java.util.Optional;

/** Serves the master's requests below {@link TurnScheduler#VOLUMES_PATH}. Clients cannot reach these paths. */
@Experimental
public final class VolumeRoutes {
    private final PersistentVolumes volumes;
    private final VolumeOwner owner;

    public VolumeRoutes(PersistentVolumes volumes, VolumeOwner owner) {
        this.volumes = volumes;
        this.owner = owner;
    }

    /** Responds to a request of {@link TurnScheduler#answerVolumes}. */
    public Response answer(Turn turn, Request request) {
        var body = Call.of(request).body() instanceof Parsed.Document(var json) ? json : JsonText.object();
        return switch (request.path().substring(TurnScheduler.VOLUMES_PATH.length())) {
            case "list" -> list(turn);
            case "inventory" -> {
                new BindingRepair(volumes, turn, VolumeInventory.read(body)).run();
                yield changed();
            }
            case "restore" -> restore(turn, body.path("workload").asText(), select(turn, body));
            case "losses" -> losses(body.path("workload").asText());
            case "destroy" -> destroy(select(turn, body));
            default -> Answer.message(404, "No such endpoint.");
        };
    }

    private Response losses(String workload) {
        var json = JsonText.object();
        PersistentVolumes.losses(volumes.withPrefix("").stream()
                        .filter(binding -> owner.workloadOf(binding.key()).equals(Optional.of(workload)))
                        .toList())
                .forEach(loss -> json.put(loss.name(), loss.description()));
        return Answer.json(200, json);
    }

    private Response list(Turn turn) {
        var json = JsonText.object();
        var list = json.putArray("bindings");
        volumes.bindings().all().forEach(binding -> describe(turn, binding, list.addObject()));
        return Answer.json(200, json);
    }

    private void describe(Turn turn, VolumeBinding binding, ObjectNode json) {
        var detached = volumes.detached().find(binding.id());
        var workload = owner.workloadOf(detached.map(DetachedVolume::key).orElse(binding.key()));
        json.put("id", binding.id())
                .put("key", binding.key())
                .put("role", binding.role().value())
                .put("agentId", binding.agentId().value())
                .put("hostname", binding.host())
                .put("released", binding.state() == State.KEPT)
                .put("status", status(binding, detached, workload))
                .put("attached", volumes.bindings().isAttached(binding))
                .put("confirmed", volumes.bindings().isConfirmed(binding.id()) && binding.state() != State.LOST)
                .put("workload", workload.orElse(""));
        detached.ifPresent(record -> {
            json.put("detachedAt", record.since().toString())
                    .put("adoptable", record.adoptable())
                    .put("replaced", record.cause() == DetachedVolume.Cause.REPLACED);
            volumes.detached().keptUntil(record, turn.now()).ifPresent(at -> json.put("keptUntil", at.toString()));
        });
    }

    private String status(VolumeBinding binding, Optional<DetachedVolume> detached, Optional<String> workload) {
        if (binding.state() == State.DESTROYING) {
            return "deleting";
        }
        if (volumes.adoptions().includes(binding)) {
            return "idle";
        }
        return detached.map(record -> record.expiry().isPresent() ? "kept" : "unowned")
                .orElseGet(() -> workload.map(owner::exists).orElse(false) ? "idle" : "kept");
    }

    /** Returns the requested bindings, or an empty list unless all of them exist and are the caller's. */
    private List<VolumeBinding> select(Turn turn, JsonNode body) {
        var ids =
                body.path("ids").valueStream().map(JsonNode::asText).distinct().toList();
        var found = ids.stream()
                .flatMap(id -> volumes.findById(id).stream())
                .filter(binding -> turn.caller().owns(binding.role()))
                .toList();
        return found.size() == ids.size() ? found : List.of();
    }

    private Response restore(Turn turn, String workload, List<VolumeBinding> selected) {
        if (selected.isEmpty()) {
            return Answer.message(404, "Cannot restore the volumes: one of them has been deleted.");
        }
        var detached = selected.stream()
                .flatMap(binding -> volumes.detached().find(binding.id()).stream())
                .toList();
        var rejection = inWorkload(selected)
                .or(() -> Optional.of("they are in different roles.")
                        .filter(text -> selected.stream()
                                        .map(VolumeBinding::role)
                                        .distinct()
                                        .count()
                                > 1))
                .or(() -> detached.size() < selected.size()
                        ? Optional.of("they still belong to the removed workload. Submit it again to use them.")
                        : owner.restore(turn, workload, detached));
        return rejection
                .map(why -> Answer.message(409, "Cannot restore the volumes to '%.200s': %s".formatted(workload, why)))
                .orElseGet(this::changed);
    }

    private Response destroy(List<VolumeBinding> selected) {
        if (selected.isEmpty()) {
            return Answer.message(404, "Cannot destroy the volumes: one of them has been deleted.");
        }
        var rejection = inWorkload(selected);
        if (rejection.isPresent()) {
            return Answer.message(409, "Cannot destroy the volumes: " + rejection.get());
        }
        selected.forEach(volumes.bindings()::destroy);
        return changed();
    }

    private Optional<String> inWorkload(List<VolumeBinding> selected) {
        if (selected.stream().anyMatch(volumes.adoptions()::includes)) {
            return Optional.of("they are becoming named volumes. Wait until 'moor volume list' shows those.");
        }
        return selected.stream()
                .filter(volumes.bindings()::isAttached)
                .flatMap(binding -> owner.workloadOf(binding.key()).stream())
                .filter(owner::exists)
                .findFirst()
                .map("they belong to '%s'. Remove that workload first."::formatted);
    }

    private Response changed() {
        owner.volumesChanged();
        return Answer.json(200, JsonText.object());
    }
}
