package io.moorage.agent.daemon.nested;

import static io.moorage.wire.Message.newMessage;

import io.moorage.agent.daemon.nested.NestedContainers.Nested;
import io.moorage.agent.engine.AgentImage;
import io.moorage.api.FrameworkId;
import io.moorage.wire.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Adds the container hierarchy to a GET_CONTAINERS response. */
final class ContainerListing {
    private ContainerListing() {}

    static Message withNested(Message response, AgentImage image, List<Nested> nested, Predicate<FrameworkId> visible) {
        var listing = response.message("get_containers").orElseThrow();
        var entries = new LinkedHashMap<ContainerPath, Message>();
        for (var listed : listing.messages("containers")) {
            var path = ContainerPath.read(listed.message("container_id").orElseThrow())
                    .absolute(image);
            var pid = listed.message("container_status").flatMap(status -> status.number("executor_pid"));
            entries.put(
                    path,
                    path.names().size() == 1
                            ? listed
                            : entry(path, pid)
                                    .set("resource_statistics", listed.message("resource_statistics"))
                                    .build());
        }
        nested.stream()
                .filter(each -> visible.test(each.target().config().frameworkId()))
                .forEach(each -> entries.put(
                        each.path(), entry(each.path(), each.session().pid()).build()));
        return response.toBuilder()
                .set(
                        "get_containers",
                        listing.toBuilder()
                                .set("containers", List.copyOf(entries.values()))
                                .build())
                .build();
    }

    /** As in Mesos, only the status names the parent. */
    private static Message.Builder entry(ContainerPath path, Optional<Long> pid) {
        var status = newMessage("ContainerStatus")
                .set("container_id", path.message())
                .set("executor_pid", pid);
        return newMessage("agent.Response.GetContainers.Container")
                .set("container_id", id("ContainerID", path.names().getLast()))
                .set("container_status", status.build());
    }

    private static Message id(String type, String value) {
        return newMessage(type).set("value", value).build();
    }
}
