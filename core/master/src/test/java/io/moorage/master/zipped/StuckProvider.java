package io.moorage.master.zipped;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.pf4j.Extension;

/** Lists one machine, and never finishes a deletion. */
@Extension
public final class StuckProvider implements NodeProvider {
    @Override
    public String name() {
        return "stuck";
    }

    @Override
    public List<String> check(ProviderContext context, List<MachineType> types) {
        return List.of();
    }

    @Override
    public Machine create(ProviderContext context, MachineRequest request) {
        return new Machine(request.id(), "", Machine.State.STARTING);
    }

    @Override
    public List<Machine> list(ProviderContext context) {
        return List.of(new Machine("only", context.cluster(), Machine.State.RUNNING));
    }

    @Override
    public void delete(ProviderContext context, String machineId) throws ProviderException {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            throw new ProviderException(ProviderException.Kind.UNKNOWN, "Interrupted.", e);
        }
    }
}
