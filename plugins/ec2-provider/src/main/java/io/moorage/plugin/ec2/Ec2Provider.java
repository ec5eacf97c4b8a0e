package io.moorage.plugin.ec2;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.pf4j.Extension;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;
import software.amazon.awssdk.services.ec2.model.SpotInstanceRequest;

/** Rents EC2 instances. Their tags are its only state. */
@Extension
public final class Ec2Provider implements NodeProvider {
    /** One throttled page should not fail a whole list. */
    private static final int LIST_ATTEMPTS = 3;

    /** The error of a second attempt would hide that the first may have had its effect, so only the pool repeats changes. */
    private static final int CHANGE_ATTEMPTS = 1;

    private final LaunchPace pace = new LaunchPace();

    @Override
    public String name() {
        return "ec2";
    }

    @Override
    public List<String> check(ProviderContext context, List<MachineType> types) {
        var problems = new ArrayList<>(new Account(context.settings()).problems());
        problems.addAll(LaunchSettings.problems(context.settings(), types));
        return problems;
    }

    @Override
    public Machine create(ProviderContext context, MachineRequest request) throws ProviderException {
        var action = "start machine '%s'".formatted(request.id());
        Failures.rejectIfAny(action, check(context, List.of(request.type())));
        var run = Requests.run(context, request);
        try {
            Thread.sleep(pace.reserve(new Account(context.settings()).region(), System.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProviderException(
                    ProviderException.Kind.THROTTLED, "Cannot %s: the call was interrupted.".formatted(action), e);
        }
        // The client token alone is not enough: it expires, and with a subnet it holds only in that subnet's zone.
        return call(
                context,
                action,
                CHANGE_ATTEMPTS,
                ec2 -> Instances.machines(describe(ec2, context, Optional.of(request.id())), List.of()).stream()
                        .findFirst()
                        .orElseGet(() -> start(ec2, request.id(), run)));
    }

    @Override
    public List<Machine> list(ProviderContext context) throws ProviderException {
        return call(context, "list the machines of pool '%s'".formatted(context.pool()), LIST_ATTEMPTS, ec2 -> {
            var instances = describe(ec2, context, Optional.empty());
            return Instances.machines(instances, spotRequests(ec2, instances));
        });
    }

    @Override
    public void delete(ProviderContext context, String machineId) throws ProviderException {
        call(context, "terminate machine '%s'".formatted(machineId), CHANGE_ATTEMPTS, ec2 -> {
            var ids = describe(ec2, context, Optional.of(machineId)).stream()
                    .filter(Instances::exists)
                    .map(Instance::instanceId)
                    .toList();
            if (!ids.isEmpty()) {
                ec2.terminateInstances(request -> request.instanceIds(ids));
            }
            return ids;
        });
    }

    private static Machine start(Ec2Client ec2, String machineId, RunInstancesRequest run) {
        try {
            var instance = ec2.runInstances(run).instances().getFirst();
            return new Machine(machineId, instance.instanceId(), Instances.state(instance));
        } catch (Ec2Exception e) {
            if (Failures.code(e).equals("IdempotentInstanceTerminated")) {
                return new Machine(machineId, "unknown", Machine.State.TERMINATED);
            }
            throw e;
        }
    }

    private static List<Instance> describe(Ec2Client ec2, ProviderContext context, Optional<String> machineId) {
        var tags = Tags.of(context, machineId);
        return ec2.describeInstancesPaginator(Requests.describe(tags)).reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .filter(tags::areOn)
                .toList();
    }

    private static List<SpotInstanceRequest> spotRequests(Ec2Client ec2, List<Instance> instances) {
        var ids = instances.stream()
                .filter(Instances::isLiveSpot)
                .map(Instance::instanceId)
                .toList();
        return Requests.describeSpot(ids).stream()
                .flatMap(request -> ec2.describeSpotInstanceRequestsPaginator(request).spotInstanceRequests().stream())
                .toList();
    }

    private static <T> T call(ProviderContext context, String action, int attempts, Function<Ec2Client, T> calls)
            throws ProviderException {
        var account = new Account(context.settings());
        Failures.rejectIfAny(action, account.problems());
        try (var ec2 = account.connect(attempts)) {
            return calls.apply(ec2);
        } catch (SdkException e) {
            throw Failures.of(action, e, account.credentials());
        }
    }
}
