package io.moorage.plugin.ec2;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.Machine.State;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceLifecycleType;
import software.amazon.awssdk.services.ec2.model.SpotInstanceRequest;

/** Translates EC2's instances into machines. */
final class Instances {
    /** Some notices already have their final code while the instance runs for two more minutes. */
    private static final Pattern NOTICE = Pattern.compile("(marked-for|instance-(terminated|stopped|hibernated))-.*");

    private Instances() {}

    /** Returns one machine for each machine tag, which all instances must have. */
    static List<Machine> machines(List<Instance> instances, List<SpotInstanceRequest> spotRequests) {
        Set<String> interrupted = spotRequests.stream()
                .filter(request -> request.status() != null
                        && NOTICE.matcher(String.valueOf(request.status().code()))
                                .matches())
                .map(SpotInstanceRequest::instanceId)
                .collect(Collectors.toSet());
        var byId = new TreeMap<String, Machine>();
        for (var instance : instances) {
            var id = Tags.machineId(instance).orElseThrow();
            var state = exists(instance) && interrupted.contains(instance.instanceId())
                    ? State.INTERRUPTED
                    : state(instance);
            byId.merge(id, new Machine(id, instance.instanceId(), state, reason(instance)), Instances::merge);
        }
        return List.copyOf(byId.values());
    }

    static State state(Instance instance) {
        return switch (instance.state().name()) {
            case PENDING -> State.STARTING;
            case RUNNING, UNKNOWN_TO_SDK_VERSION -> State.RUNNING;
            // Its disks are still billed, so the pool must terminate it.
            case STOPPING, STOPPED -> State.INTERRUPTED;
            case SHUTTING_DOWN, TERMINATED -> State.TERMINATED;
        };
    }

    /** EC2 can accept a launch and then end the instance, for example if it may not use the key of a disk. */
    private static String reason(Instance instance) {
        var reason = instance.stateReason();
        return reason == null ? "" : Objects.toString(reason.message(), Objects.toString(reason.code(), ""));
    }

    static boolean exists(Instance instance) {
        return state(instance) != State.TERMINATED;
    }

    static boolean isLiveSpot(Instance instance) {
        return exists(instance) && instance.instanceLifecycle() == InstanceLifecycleType.SPOT;
    }

    /** A machine with two instances exists while either does. The agent may be on either, so a notice for one counts. */
    private static Machine merge(Machine one, Machine other) {
        if (one.state() == State.TERMINATED || other.state() == State.TERMINATED) {
            return one.state() == State.TERMINATED ? other : one;
        }
        return new Machine(
                one.id(),
                one.providerId() + "," + other.providerId(),
                one.state() == State.INTERRUPTED || other.state() == State.STARTING ? one.state() : other.state());
    }
}
