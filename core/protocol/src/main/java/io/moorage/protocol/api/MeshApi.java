package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.StandbyMode.REDIRECT;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** The encrypted network between agents. */
public final class MeshApi {
    public static final Operation<Empty, Mesh> GET_MESH = Operation.get(
                    "/mesh", READ, "List the members of the mesh, with their paths and problems")
            .needs(LEADER)
            .with(Parameter.text("agent", "Lists only the agent with this ID."))
            .returns(Mesh.class);

    public static final Operation<Empty, MeshAddress> OFFER_MESH_ADDRESS = Operation.get(
                    "/agent/mesh-address", OWN_CREDENTIAL, "Get a free mesh address for a starting agent")
            .onStandby(REDIRECT)
            .returns(MeshAddress.class);

    public record Mesh(
            @Field("Absent if the leader has no --mesh-range.")
            Optional<String> range,

            List<MeshMember> members,

            @Field("The hostnames of the connected agents that are not members.")
            List<String> outside) {}

    public record MeshMember(
            String agentId,
            String hostname,
            String address,
            String publicKey,
            boolean connected,

            @Field("Whether it forwards packets for other members.")
            boolean relay,

            @Field(
                    value = "Absent until the agent has reported.",
                    oneOf = {"kernel", "wireguard-go"})
            Optional<String> implementation,

            @Field("The number of members that it reaches directly.")
            int direct,

            @Field("The number that it reaches through a relay.")
            int relayed,

            List<String> problems) {}

    public record MeshAddress(
            @Field("With the range's prefix, such as 10.213.0.7/16.")
            String address) {}

    private MeshApi() {}
}
