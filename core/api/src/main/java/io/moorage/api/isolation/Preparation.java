package io.moorage.api.isolation;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Stable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The result of {@link Isolator#prepare} for a container that is about to start. */
@Stable
public sealed interface Preparation {
    /**
     * An isolator's contribution to the launch of a container.
     *
     * <p>A process task joins its cgroup, gets its mounts, runs the exec prefixes, switches its user, and then runs the
     * command prefixes. If an extension adds more than variables and limits, command checks run inside the task, like
     * {@code moor exec}.
     *
     * @param environment variables to add. They replace the task's, unless they are
     *     {@linkplain Isolator#enforcesVariables defaults}
     * @param execPrefix a wrapper command that executes the arguments following it, like {@code prlimit},
     *     {@code setpriv} or {@code unshare}; empty for none. A later isolator's prefix is placed, and runs, before an
     *     earlier one's. It runs on the host with the agent's privileges, after the mounts and before the switch to the
     *     task's user. A Docker task with an exec prefix fails
     * @param limits the limits to apply from now on, equal to or stricter than those passed in
     * @param commandPrefix a wrapper command that runs as the task's user, directly before the task's command. In Docker
     *     it must exist in the image or in a mount
     * @param dockerOptions options of {@code docker run} without the dashes, such as {@code cpuset-cpus}; ignored for
     *     process tasks
     * @param addresses the IP address of a process task in each named network that the isolator provides
     */
    record Isolation(
            SortedMap<String, String> environment,
            List<String> execPrefix,
            Limits limits,
            List<String> commandPrefix,
            List<Mount> mounts,
            List<Device> devices,
            List<ContainerInfo.Parameter> dockerOptions,
            SortedMap<String, String> addresses)
            implements Preparation {
        public Isolation {
            environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
            execPrefix = List.copyOf(execPrefix);
            commandPrefix = List.copyOf(commandPrefix);
            mounts = List.copyOf(mounts);
            devices = List.copyOf(devices);
            dockerOptions = List.copyOf(dockerOptions);
            addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        }

        public Isolation(SortedMap<String, String> environment, List<String> execPrefix, Limits limits) {
            this(environment, execPrefix, limits, List.of(), List.of(), List.of(), List.of(), new TreeMap<>());
        }

        /** Returns a result that adds no variables and no wrapper command. */
        public static Isolation none(Limits limits) {
            return new Isolation(new TreeMap<>(), List.of(), limits);
        }

        public static Isolation environment(Map<String, String> environment, Limits limits) {
            return new Isolation(new TreeMap<>(environment), List.of(), limits);
        }

        public static Isolation execPrefix(List<String> execPrefix, Limits limits) {
            return new Isolation(new TreeMap<>(), execPrefix, limits);
        }

        /**
         * Adds an environment variable.
         *
         * <p>Unless it is a default, it replaces the task's variable, secret or {@code env} parameter of that name,
         * also in command checks and {@code moor exec}.
         */
        public Isolation withVariable(String name, String value) {
            return new Isolation(
                    merge(Map.of(name, value), environment),
                    execPrefix,
                    limits,
                    commandPrefix,
                    mounts,
                    devices,
                    dockerOptions,
                    addresses);
        }

        /**
         * Sets the privileged wrapper of a process task.
         *
         * <p>It gets a standard {@code PATH} and none of the task's variables. It must pass on its environment and
         * working directory, and keep {@code CAP_SETUID} and {@code CAP_SETGID} if the task switches users.
         */
        public Isolation withExecPrefix(List<String> prefix) {
            return new Isolation(environment, prefix, limits, commandPrefix, mounts, devices, dockerOptions, addresses);
        }

        /**
         * Tightens the limits.
         *
         * <p>A Docker task fails if its {@code pids-limit}, {@code memory-swap}, {@code cpu-quota} or
         * {@code cpu-period} would lift them.
         */
        public Isolation withLimits(Limits stricter) {
            return new Isolation(
                    environment,
                    execPrefix,
                    limits.tightened(stricter),
                    commandPrefix,
                    mounts,
                    devices,
                    dockerOptions,
                    addresses);
        }

        /**
         * Sets the wrapper that runs as the task's user.
         *
         * <p>In a process task it gets the task's variables, except the task's {@code PATH} and those that make the
         * loader or a shell run other code, such as {@code LD_PRELOAD}.
         */
        public Isolation withCommandPrefix(List<String> prefix) {
            return new Isolation(environment, execPrefix, limits, prefix, mounts, devices, dockerOptions, addresses);
        }

        /**
         * Adds a mount.
         *
         * <p>A Docker task fails if it has a volume or {@code tmpfs} at that path, or below it if the mount is
         * read-only.
         */
        public Isolation withMount(Mount mount) {
            return new Isolation(
                    environment,
                    execPrefix,
                    limits,
                    commandPrefix,
                    concat(mounts, List.of(mount)),
                    devices,
                    dockerOptions,
                    addresses);
        }

        /** Adds a device. */
        public Isolation withDevice(Device device) {
            return new Isolation(
                    environment,
                    execPrefix,
                    limits,
                    commandPrefix,
                    mounts,
                    concat(devices, List.of(device)),
                    dockerOptions,
                    addresses);
        }

        /**
         * Adds an option of {@code docker run}.
         *
         * <p>It may be {@code gpus}, with comma-separated IDs, or any parameter of a task except {@code name},
         * {@code network}, {@code memory}, {@code cpus} and {@code cpu-shares}. It replaces the task's parameter. With
         * {@code cap-drop} or {@code security-opt}, a privileged task fails, as does one that adds a dropped
         * capability.
         */
        public Isolation withDockerOption(String name, String value) {
            return new Isolation(
                    environment,
                    execPrefix,
                    limits,
                    commandPrefix,
                    mounts,
                    devices,
                    concat(dockerOptions, List.of(new ContainerInfo.Parameter(name, value))),
                    addresses);
        }

        /**
         * Claims a named network and reports the task's IP address in it.
         *
         * <p>A process task starts only if all of its networks are claimed. The isolator must publish the container's
         * {@code portMappings()}, and keep one namespace per {@code networkOwner()}, which a task group shares. The
         * address in the first network appears in the task's status, and checks of unpublished ports use it.
         */
        public Isolation withAddress(String network, String ip) {
            return new Isolation(
                    environment,
                    execPrefix,
                    limits,
                    commandPrefix,
                    mounts,
                    devices,
                    dockerOptions,
                    merge(Map.of(network, ip), addresses));
        }

        /** Combines this with a later isolator's result, whose wrappers run first and whose variables do not override. */
        public Isolation plus(Isolation later) {
            return new Isolation(
                    merge(environment, later.environment),
                    concat(later.execPrefix, execPrefix),
                    limits.tightened(later.limits),
                    concat(later.commandPrefix, commandPrefix),
                    concat(mounts, later.mounts),
                    concat(devices, later.devices),
                    concat(dockerOptions, later.dockerOptions),
                    merge(addresses, later.addresses));
        }

        private static <T> List<T> concat(List<T> first, List<T> second) {
            var all = new ArrayList<>(first);
            all.addAll(second);
            return all;
        }

        private static SortedMap<String, String> merge(Map<String, String> preferred, Map<String, String> others) {
            var all = new TreeMap<>(others);
            all.putAll(preferred);
            return all;
        }
    }

    /** A rejection of the launch. {@code sentence} gives the cause and the fix. */
    record Refused(String sentence) implements Preparation {}
}
