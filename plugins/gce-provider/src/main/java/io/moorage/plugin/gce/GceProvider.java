package io.moorage.plugin.gce;

import com.google.api.services.compute.model.Instance;
import com.google.api.services.compute.model.Operation;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.pf4j.Extension;

/** Rents Compute Engine instances. Their names and labels are its only state. */
@Extension
public final class GceProvider implements NodeProvider {
    /** Only the operation tells that a zone is sold out, which can take more than a minute. */
    private static final Duration CREATE_WAIT = Duration.ofSeconds(100);

    /** Long enough to learn of a rejection. The pool's lists follow the rest. */
    private static final Duration DELETE_WAIT = Duration.ofSeconds(4);

    private interface Calls<T> {
        T make(ZoneClient zone) throws IOException, ProviderException;
    }

    @Override
    public String name() {
        return "gce";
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
        if (request.installScript().isEmpty()
                && new LaunchSettings(context.settings(), request.type())
                        .get(LaunchSettings.IMAGE)
                        .isEmpty()) {
            throw new ProviderException(
                    Kind.REJECTED,
                    "Cannot %s: a stock image installs Moorage only from masters that have a cluster secret and run from a release. Use 'moor setup', or set 'image' to one with Moorage."
                            .formatted(action));
        }
        return call(context, action, zone -> {
            var known = zone.get(Instances.name(request.id()));
            if (known.isPresent()) {
                return own(context, known.get(), action);
            }
            var operation = zone.insert(Requests.instance(context, request), Requests.requestId(context, request.id()));
            return started(zone, context, request.id(), operation, action);
        });
    }

    /** The instance may exist by now, so a failed request must not count as a call without effect. */
    private static Machine started(ZoneClient zone, ProviderContext context, String id, Operation insert, String action)
            throws ProviderException {
        var name = Instances.name(id);
        try {
            var operation = zone.await(insert, CREATE_WAIT);
            Failures.check(action, operation);
            if (!ZoneClient.isDone(operation)) {
                return new Machine(id, name, Machine.State.STARTING);
            }
            // The operation of a repeated request is done although its instance was deleted since.
            var instance = zone.get(name);
            return instance.isPresent()
                    ? own(context, instance.get(), action)
                    : new Machine(id, name, Machine.State.TERMINATED, "The instance was deleted or preempted.");
        } catch (IOException e) {
            throw Failures.unknown(action, e);
        }
    }

    private static Machine own(ProviderContext context, Instance instance, String action) throws ProviderException {
        return Instances.machine(context, instance)
                .orElseThrow(() -> new ProviderException(
                        Kind.REJECTED,
                        "Cannot %s: an instance that is not this pool's has its name.".formatted(action)));
    }

    @Override
    public List<Machine> list(ProviderContext context) throws ProviderException {
        return call(
                context,
                "list the machines of pool '%s'".formatted(context.pool()),
                zone -> zone.list(Instances.filter(context)).stream()
                        .flatMap(instance -> Instances.machine(context, instance).stream())
                        .toList());
    }

    @Override
    public void delete(ProviderContext context, String machineId) throws ProviderException {
        var action = "terminate machine '%s'".formatted(machineId);
        var name = Instances.name(machineId);
        call(context, action, zone -> {
            var own = zone.get(name)
                    .filter(instance -> Instances.machine(context, instance).isPresent());
            if (own.isPresent()) {
                try {
                    delete(zone, name, action);
                } catch (ProviderException e) {
                    // A deletion takes a minute, and the pool repeats it for as long as the instance is listed.
                    if (e.kind() != Kind.THROTTLED || !Instances.isStopping(own.get())) {
                        throw e;
                    }
                }
            }
            return name;
        });
    }

    private static void delete(ZoneClient zone, String name, String action) throws ProviderException {
        Operation operation;
        try {
            operation = zone.delete(name);
        } catch (IOException e) {
            if (Failures.hasStatus(e, 404)) {
                return;
            }
            throw Failures.of(action, e);
        }
        try {
            operation = zone.await(operation, DELETE_WAIT);
        } catch (IOException e) {
            throw Failures.unknown(action, e);
        }
        if (!Integer.valueOf(404).equals(operation.getHttpErrorStatusCode())) {
            Failures.check(action, operation);
        }
    }

    private static <T> T call(ProviderContext context, String action, Calls<T> calls) throws ProviderException {
        var account = new Account(context.settings());
        Failures.rejectIfAny(action, account.problems());
        ZoneClient zone;
        try {
            zone = new ZoneClient(account.connect(), account.project(), account.zone());
        } catch (IOException e) {
            throw new ProviderException(
                    Kind.REJECTED,
                    "Cannot %s: the leading master has no default credentials for Google Cloud. Use 'serviceAccountKey'."
                            .formatted(action),
                    e);
        }
        try {
            return calls.make(zone);
        } catch (IOException e) {
            throw Failures.of(action, e);
        }
    }
}
