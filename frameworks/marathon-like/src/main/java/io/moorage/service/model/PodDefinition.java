package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.SharedDirectory;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.SpecWriter;
import java.util.List;

/**
 * The part of a definition that only pods have. The engine deploys a pod like an app whose instances are task groups.
 *
 * @param json the normalized pod without its instance count, role, user, visibility and notifications, which can change; never modified
 */
public record PodDefinition(ObjectNode json, List<Container> containers, Sizes executor) {
    public PodDefinition {
        containers = List.copyOf(containers);
    }

    /**
     * One container of a pod.
     *
     * @param task the container as an app; its checks refer to the ports of the whole pod
     * @param ports the indices of its endpoints among the ports of the pod
     */
    public record Container(
            String name,
            GroupMemberKind kind,
            AppDefinition task,
            List<Integer> ports,
            List<SharedDirectory> directories) {
        public Container {
            ports = List.copyOf(ports);
            directories = List.copyOf(directories);
        }

        AppDefinition within(AppDefinition pod) {
            return task.withNetworking(pod.networking())
                    .withSpec(task.spec()
                            .withIdentity(pod.roles().role(), task.spec().user().or(pod.spec()::user)));
        }
    }

    ObjectNode write(AppDefinition pod) {
        var written = JsonText.object().put("id", pod.id().value());
        written.setAll(json.deepCopy());
        if (!pod.everyAgent()) {
            written.putObject("scaling").put("kind", "fixed").put("instances", pod.instances());
        }
        pod.options().writeShared(written);
        SpecWriter.options(written, pod.spec().options(), Dialect.MARATHON);
        pod.roles().given().ifPresent(role -> written.put("role", role.value()));
        pod.spec().user().ifPresent(user -> written.put("user", user));
        return written;
    }
}
