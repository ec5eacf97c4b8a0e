package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;

/** Gives a starting task the names of the services that its role may see. All methods may block. */
public interface TaskNames {
    /** The file that resolvers read, and the host's own. */
    Path HOSTS = Path.of("/etc/hosts");

    /** Returns the names of a task, unless it must not have any. */
    @FunctionalInterface
    interface Source {
        Source NONE = container -> Optional.empty();

        Optional<TaskNames> of(ContainerConfig container);
    }

    /** Returns the virtual address of each name. */
    SortedMap<String, String> addresses() throws IOException;

    /** Returns whether the task's role has services, or the task must see those that appear later. */
    boolean expected();

    /** Returns a hosts file for all tasks of the role, which also follows the host's own. */
    Path sharedHostsFile() throws IOException;

    /** Returns a copy of a hosts file that stays current, for this task alone. */
    Path copyHostsFile(Path original) throws IOException;

    /** Keeps the names in an existing hosts file current. */
    void maintainHostsFile(Path file) throws IOException;

    /** Starts the forwarder, if the task can use it, before the task's network exists. */
    void prepareForwarder() throws IOException;

    /** Lets the task connect through the forwarder. */
    void admit(Caller caller) throws IOException;

    /** Records that the task starts without names. */
    void abandon(IOException cause) throws IOException;
}
