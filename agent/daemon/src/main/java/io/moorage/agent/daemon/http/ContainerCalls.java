package io.moorage.agent.daemon.http;

import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.endpoints.Refused;
import io.moorage.wire.Message;

/** Answers calls about containers within containers and beside tasks as Mesos does where they are not: here is none. */
final class ContainerCalls {
    private ContainerCalls() {}

    static Refused answer(Call call) {
        var id = call.member()
                .filter(member -> member.schema().declares("container_id"))
                .flatMap(member -> member.message("container_id"))
                .map(ContainerCalls::text)
                .orElse("");
        boolean input = call.type().equals("ATTACH_CONTAINER_INPUT");
        if (input != call.streamed()) {
            return new Refused(
                    415,
                    input
                            ? "Expecting 'Content-Type' to be application/recordio for ATTACH_CONTAINER_INPUT call"
                            : "Streaming 'Content-Type' application/recordio is not supported for %s call"
                                    .formatted(call.type()));
        }
        return switch (call.type()) {
            case "WAIT_NESTED_CONTAINER", "WAIT_CONTAINER", "ATTACH_CONTAINER_OUTPUT", "ATTACH_CONTAINER_INPUT" ->
                new Refused(404, "Container %s cannot be found".formatted(id));
            case "KILL_NESTED_CONTAINER", "KILL_CONTAINER" ->
                new Refused(404, "Container '%s' cannot be found (or is already killed)".formatted(id));
            // Whoever removes what is gone has what he wants.
            case "REMOVE_NESTED_CONTAINER", "REMOVE_CONTAINER" -> new Refused(200, "");
            default -> new Refused(501, "Moorage agents do not support '%s'".formatted(call.type()));
        };
    }

    /** As Mesos writes one, its parents before it. */
    private static String text(Message id) {
        return id.message("parent").map(parent -> text(parent) + ".").orElse("")
                + id.text("value").orElse("");
    }
}
