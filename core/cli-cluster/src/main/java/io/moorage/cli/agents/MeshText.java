package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.MeshApi;
import java.util.List;

/** The members of the mesh, for display. */
public record MeshText(List<JsonNode> members) {
    public static MeshText fetch(MasterClient master, String query) {
        return new MeshText(
                Json.elements(master.get(MeshApi.GET_MESH.url() + query).json().path("members")));
    }

    public static boolean hasPlugin(JsonNode agent) {
        return agent.path("plugins")
                .valueStream()
                .anyMatch(plugin -> plugin.path("id").asText().equals("mesh"));
    }

    Table table() {
        var table = new Table("HOST", "MESH ADDRESS", "PATHS");
        members.forEach(member -> table.row(
                member.path("hostname").asText(), member.path("address").asText(), paths(member)));
        return table;
    }

    public static String paths(JsonNode member) {
        if (!member.has("implementation")) {
            return "unknown";
        }
        return "%d direct, %d relayed%s%s"
                .formatted(
                        member.path("direct").asInt(),
                        member.path("relayed").asInt(),
                        member.path("relay").asBoolean() ? "; is a relay" : "",
                        member.path("problems").isEmpty() ? "" : "; has problems");
    }
}
