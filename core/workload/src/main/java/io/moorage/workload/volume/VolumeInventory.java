package io.moorage.workload.volume;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The master's comparison of a scheduler's bindings with the volumes on the agents.
 *
 * @param restoring whether the scheduler's state comes from a backup that is about to be confirmed
 * @param complete false if the successor of a missing volume could be on an agent that has not returned
 * @param missing the IDs of confirmed bindings whose volumes do not exist
 * @param active the IDs of bindings whose volumes a task uses or whose instance has reserved resources
 * @param found the volumes that belong to none of the scheduler's instances
 */
@Internal
public record VolumeInventory(
        boolean restoring, boolean complete, Set<String> missing, Set<String> active, List<Found> found) {
    /**
     * The volumes of one binding on an agent.
     *
     * @param key the key of its last instance or, if no label has it, the {@link VolumeNames#stem}
     * @param createdMillis when it was created; 0 if that is unknown
     */
    public record Found(
            String id,
            String key,
            Role role,
            AgentId agentId,
            String host,
            long createdMillis,
            List<VolumeSpec> volumes) {
        public Found {
            volumes = List.copyOf(volumes);
        }
    }

    public VolumeInventory {
        missing = Set.copyOf(missing);
        active = Set.copyOf(active);
        found = List.copyOf(found);
    }

    public JsonNode toJson() {
        var json = JsonText.object().put("restoring", restoring).put("complete", complete);
        new TreeSet<>(missing).forEach(json.putArray("missing")::add);
        new TreeSet<>(active).forEach(json.putArray("active")::add);
        var list = json.putArray("found");
        for (var one : found) {
            var volumes = list.addObject()
                    .put("id", one.id)
                    .put("key", one.key)
                    .put("role", one.role.value())
                    .put("agentId", one.agentId.value())
                    .put("host", one.host)
                    .put("createdMillis", one.createdMillis)
                    .putArray("volumes");
            one.volumes.forEach(volume ->
                    volumes.addObject().put("path", volume.containerPath()).put("sizeMib", volume.sizeMib()));
        }
        return json;
    }

    static VolumeInventory read(JsonNode json) {
        return new VolumeInventory(
                json.path("restoring").asBoolean(),
                json.path("complete").asBoolean(),
                texts(json.path("missing")),
                texts(json.path("active")),
                json.path("found").valueStream().map(VolumeInventory::readFound).toList());
    }

    private static Found readFound(JsonNode json) {
        return new Found(
                json.path("id").asText(),
                json.path("key").asText(),
                new Role(json.path("role").asText()),
                new AgentId(json.path("agentId").asText()),
                json.path("host").asText(),
                json.path("createdMillis").asLong(),
                json.path("volumes")
                        .valueStream()
                        .map(volume -> new VolumeSpec(
                                volume.path("path").asText(),
                                volume.path("sizeMib").asInt()))
                        .toList());
    }

    private static Set<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }
}
