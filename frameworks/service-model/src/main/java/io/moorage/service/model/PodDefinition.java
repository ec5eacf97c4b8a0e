package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.SharedDirectory;
import io.moorage.api.Value;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.SpecWriter;
import io.moorage.workload.spec.TaskUsers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a definition that only pods have. The engine deploys a pod like an app whose instances are task groups.
 *
 * @param json the normalized pod without its instance count, role, user, visibility and notifications, which can change; never modified, and empty
 *     in the format {@code moorage: 1}
 */
public record PodDefinition(ObjectNode json, List<Container> containers, Sizes executor) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    /** A task ID has up to 255 characters, of which the instance ID and separators take 48. */
    private static final int ID_AND_NAME_LENGTH_MAX = 207;

    public PodDefinition {
        containers = List.copyOf(containers);
    }

    /** Returns an error message if a pod cannot have a container of this name. */
    public static Optional<String> nameProblem(AppId pod, String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of("Must consist of up to 63 lowercase letters, digits and inner dashes.");
        }
        return Optional.of(
                        "The pod's ID and this name may have %d characters together.".formatted(ID_AND_NAME_LENGTH_MAX))
                .filter(any -> pod.value().length() + name.length() > ID_AND_NAME_LENGTH_MAX);
    }

    /** Returns the resources of an instance. It rounds each part as a launch does, so that an offer that fits them fits the parts. */
    public static Sizes total(List<Container> containers, Sizes executor) {
        var parts = Stream.concat(
                        Stream.of(executor),
                        containers.stream().map(one -> one.task().spec().sizes()))
                .toList();
        var others = new TreeMap<String, Value.Scalar>();
        parts.forEach(part -> part.others()
                .forEach((name, amount) -> others.merge(
                        name, amount, (one, other) -> new Value.Scalar(one.thousandths() + other.thousandths()))));
        // Shares that add up to more than one GPU may not fit together, so each is placed as a whole GPU.
        others.computeIfPresent(
                Resources.GPUS,
                (name, shares) -> shares.units() <= 1 ? shares : Value.Scalar.of(sum(parts, Sizes::gpus)));
        return new Sizes(sum(parts, Sizes::cpus), sum(parts, Sizes::mem), sum(parts, Sizes::disk), others);
    }

    private static double sum(List<Sizes> parts, ToDoubleFunction<Sizes> amount) {
        return parts.stream()
                        .mapToLong(part ->
                                Value.Scalar.of(amount.applyAsDouble(part)).thousandths())
                        .sum()
                / 1000.0;
    }

    /**
     * One container of a pod.
     *
     * @param task the container as an app; its checks refer to the ports of the whole pod
     * @param ports the indices of its endpoints among the ports of the pod
     * @param timeLimit of an init container
     * @param restartsAlone whether a sidecar that fails leaves the other containers running
     * @param startsFirst whether a sidecar starts before the init containers
     */
    public record Container(
            String name,
            GroupMemberKind kind,
            AppDefinition task,
            List<Integer> ports,
            List<SharedDirectory> directories,
            Optional<Duration> timeLimit,
            boolean restartsAlone,
            boolean startsFirst) {
        public Container {
            ports = List.copyOf(ports);
            directories = List.copyOf(directories);
        }

        AppDefinition within(AppDefinition pod) {
            return task.withNetworking(pod.networking())
                    .withSpec(task.spec()
                            .withOptions(task.spec()
                                    .options()
                                    .withRuntime(pod.spec().options().runtime()))
                            .withIdentity(
                                    pod.roles().role(),
                                    TaskUsers.inherit(task.spec(), pod.spec().user()))
                            .withConfinement(pod.spec().options().confinement())
                            .withSubmitter(pod.spec().options().submitter()));
        }
    }

    ObjectNode write(AppDefinition pod) {
        var written = JsonText.object().put("id", pod.id().value());
        written.setAll(PodWriter.write(pod, this));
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
