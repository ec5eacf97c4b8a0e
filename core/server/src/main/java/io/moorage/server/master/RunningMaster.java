package io.moorage.server.master;

import io.moorage.api.Role;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.Surroundings;
import io.moorage.endpoints.ProcessLog;
import io.moorage.master.Master;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A master alone. */
public record RunningMaster(Master master, MasterAddress address) implements AutoCloseable {
    public static RunningMaster start(
            Surroundings surroundings, Path data, MasterFlags flags, AgentPatience patience, ProcessLog log) {
        Master master = MasterPart.start(surroundings, data, flags, false, AgentTimes.limits(flags, patience), log);
        return new RunningMaster(
                master,
                new MasterAddress(
                        flags.http().host(),
                        master.port(),
                        flags.identity().secret().isPresent()));
    }

    public String url() {
        return address.url();
    }

    /** As {@link Master#weighFirst}. */
    public void weighFirst(Map<Role, Double> weights) {
        master.weighFirst(weights);
    }

    /** As {@link Master#ended}. */
    public CompletableFuture<String> ended() {
        return master.ended();
    }

    @Override
    public void close() {
        master.close();
    }
}
