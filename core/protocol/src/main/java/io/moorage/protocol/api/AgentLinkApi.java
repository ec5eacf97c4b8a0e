package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.REDIRECT;

import io.moorage.protocol.Content;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** The operations that agents and plugin processes use. */
public final class AgentLinkApi {
    public static final Operation<Empty, Void> CONNECT_AGENT = Operation.get(
                    "/agent", OWN_CREDENTIAL, "Connect an agent")
            .onStandby(REDIRECT)
            .returns(101, "A WebSocket.");

    public static final Operation<Empty, Leader> AWAIT_LEADER = Operation.get(
                    "/agent/leader", OWN_CREDENTIAL, "Wait for the leader of a later term")
            .with(Parameter.integer("after", "").required())
            .or(204, "No election took place within 20 seconds.")
            .returns(Leader.class);

    public static final Operation<Void, Void> SEND_FILE = Operation.put(
                    "/transfer", OWN_CREDENTIAL, "Send a sandbox file that the master has requested")
            .onStandby(StandbyMode.FORWARD)
            .with(Parameter.text("ticket", "").required())
            .accepts(Content.media("application/octet-stream"))
            .returns(204, "The file has arrived.");

    public static final Operation<Empty, Void> RECEIVE_FILE = Operation.get(
                    "/transfer", OWN_CREDENTIAL, "Receive an input of a starting task")
            .onStandby(StandbyMode.FORWARD)
            .with(Parameter.text("ticket", "").required())
            .returns(Content.media("application/octet-stream"));

    public static final Operation<Empty, Void> RELAY_VOLUME_MOVE = Operation.get(
                    "/agent/volume-move", OWN_CREDENTIAL, "Connect to the other agent of a volume move")
            .onStandby(REDIRECT)
            .with(Parameter.text("volume", "The ID of the volume.").required())
            .with(Parameter.text("move", "The ID of its current move.").required())
            .with(Parameter.text("side", "Either source or target.").required())
            .returns(101, "A WebSocket.");

    public static final Operation<Empty, Void> CONNECT_SCHEDULER_HOST = Operation.get(
                    "/scheduler-host", OWN_CREDENTIAL, "Connect a plugin that runs in its own process")
            .onStandby(REDIRECT)
            .returns(101, "A WebSocket.");

    public static final Operation<Void, AgentCertificate> JOIN_CLUSTER = Operation.post(
                    "/cluster/join", OWN_CREDENTIAL, "Exchange a join token for an agent certificate")
            .accepts(schema("JoinRequest"))
            .returns(AgentCertificate.class);

    public static final Operation<Void, AgentCertificate> RENEW_CERTIFICATE = Operation.post(
                    "/cluster/renewal", OWN_CREDENTIAL, "Renew an agent certificate")
            .accepts(schema("RenewalRequest"))
            .returns(AgentCertificate.class);

    public static final Operation<Empty, Access> GET_ACCESS = Operation.get(
                    "/access", READ, "Get what the caller may see on agents")
            .needs(LEADER)
            .returns(Access.class);

    public static final Operation<ContainerCall, Empty> AUTHORIZE_CONTAINER_CALL = Operation.post(
                    "/access/container", WRITE, "Authorize a call to an agent's container API")
            .accepts(ContainerCall.class, TaskApi.OPEN_EXEC.request().bytesMax())
            .returns(Empty.class);

    public record Leader(String clusterId, long term, String leader) {}

    public record AgentCertificate(
            @Field("In PEM format.") String certificate,
            @Field("In PEM format.") String authority) {}

    public record Access(
            List<String> rights,
            Optional<String> principal,

            @Field("The IDs of the frameworks whose tasks are visible; absent if all are.")
            Optional<List<String>> frameworks,

            @Field("The roles whose reservations and volumes are visible; absent if all are.")
            Optional<List<String>> roles,

            @Field("The IDs of the frameworks whose files are readable; absent if all are.")
            Optional<List<String>> sandboxes) {}

    public record ContainerCall(
            String frameworkId,
            String taskId,
            Optional<String> role,
            Optional<String> user,
            Optional<String> call,
            Optional<String> containerId,
            Optional<List<String>> command,

            @Field("Whether the call is already running. Only its denial is audited.")
            Optional<Boolean> running) {}

    private AgentLinkApi() {}
}
