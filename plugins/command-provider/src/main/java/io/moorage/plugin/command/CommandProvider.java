package io.moorage.plugin.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.pf4j.Extension;

/** The provider {@code command}, which runs the programs that a pool's settings name. */
@Extension
public final class CommandProvider implements NodeProvider {
    // Creating runs two programs, and both must fit in NodeProvider.TIMEOUT.
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(80);

    @Override
    public String name() {
        return "command";
    }

    /** The programs may start agents anywhere, including on this host. */
    @Override
    public boolean reachesLoopback() {
        return true;
    }

    @Override
    public List<String> check(ProviderContext context, List<MachineType> types) {
        var problems = new ArrayList<String>();
        for (var setting : List.of("create", "list", "delete")) {
            try {
                Program.of(setting, context.settings());
            } catch (ProviderException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    @Override
    public Machine create(ProviderContext context, MachineRequest request) throws ProviderException {
        var known = list(context).stream()
                .filter(machine -> machine.id().equals(request.id()))
                .findFirst();
        if (known.isPresent()) {
            return known.get();
        }
        run("create", context, ProgramJson.input(context, request), CHANGE_TIMEOUT);
        return new Machine(request.id(), "", Machine.State.STARTING);
    }

    @Override
    public List<Machine> list(ProviderContext context) throws ProviderException {
        return ProgramJson.machines(run("list", context, ProgramJson.input(context), LIST_TIMEOUT));
    }

    @Override
    public void delete(ProviderContext context, String machineId) throws ProviderException {
        run("delete", context, ProgramJson.input(context).put("id", machineId), CHANGE_TIMEOUT);
    }

    private static byte[] run(String setting, ProviderContext context, JsonNode input, Duration timeout)
            throws ProviderException {
        return Program.of(setting, context.settings()).run((input + "\n").getBytes(StandardCharsets.UTF_8), timeout);
    }
}
