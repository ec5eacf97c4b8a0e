package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives process tasks the names of services, by mounting a hosts file over the host's. */
final class ProcessNames {
    /** The option of nsenter(1) by which an isolator puts a task into its own network. */
    private static final String NETWORK_OPTION = "--net=";

    private ProcessNames() {}

    /** Builds a mount namespace, and returns how to enter it. */
    interface Namespace {
        Isolation with(List<Mount> mounts) throws IOException;
    }

    /** Builds a task's namespace with its mounts and its hosts file. If only the latter fails, the task starts without. */
    static Isolation mounting(
            Optional<TaskNames> names,
            Optional<HostUser> user,
            Isolation isolation,
            List<Mount> mounts,
            Namespace namespace)
            throws IOException {

        if (names.isEmpty() || !names.get().expected() || !Files.exists(TaskNames.HOSTS)) {

            return namespace.with(mounts);
        }
        try {
            return namespace.with(prepare(names.get(), user, isolation, mounts));
        } catch (IOException e) {
            var without = namespace.with(mounts);
            names.get().abandon(e);
            return without;
        }
    }

    /** Admits a task to the forwarder, and returns its mounts with the hosts file. */
    private static List<Mount> prepare(
            TaskNames names, Optional<HostUser> user, Isolation isolation, List<Mount> mounts) throws IOException {
        var target = TaskNames.HOSTS.toRealPath();
        var covering = mounts.stream()
                .filter(mount -> target.startsWith(mount.containerPath()))
                .reduce((earlier, later) -> later);
        var network = isolation.execPrefix().stream()
                .filter(word -> word.startsWith(NETWORK_OPTION))
                .map(word -> Path.of(word.substring(NETWORK_OPTION.length())))
                .findFirst();
        // An isolator that replaces all of /etc decides what is in it.
        if (covering.filter(mount -> !target.equals(Path.of(mount.containerPath())))
                .isPresent()) {
            return mounts;
        }
        var file = covering.isPresent()
                ? names.copyHostsFile(Path.of(covering.get().hostPath()))
                : names.sharedHostsFile();
        names.admit(
                network.isPresent()
                        ? Network.at(network.get())
                        : new User(user.map(HostUser::uid).orElse(0)));
        var all = new ArrayList<>(mounts);
        all.add(new Mount(file.toRealPath().toString(), target.toString(), true));
        return all;
    }
}
