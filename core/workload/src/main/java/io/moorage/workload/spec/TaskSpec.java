package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import io.moorage.api.FetchUri;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.SecretReference;
import io.moorage.api.Stable;
import io.moorage.api.TaskStep;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.offer.VolumeLocations;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The description of a workload's tasks, independent of the API that it was submitted to. {@link TaskFields} reads it,
 * {@link TaskCandidate} places it and {@link TaskBuilder} turns it into tasks.
 *
 * @param user empty for the user of the agent or image
 * @param files the configuration files by path
 * @param machines the opt-ins to remote and interruptible machines
 * @param options the optional fields that all kinds share
 */
@Stable
public record TaskSpec(
        @Experimental TaskCommand command,
        Map<String, String> env,
        List<FetchUri> fetch,
        Optional<String> user,
        @Experimental Optional<ExecutorSpec> executor,
        @Experimental Optional<ContainerSpec> container,
        @Experimental NetworkSpec network,
        Sizes sizes,
        @Experimental RoleClaim claim,
        @Experimental List<Constraint> constraints,
        @Experimental SecretSpec secrets,
        @Experimental SortedMap<String, ConfigFile> files,
        @Experimental MachineChoice machines,
        @Experimental TaskOptions options) {
    public TaskSpec {
        env = Map.copyOf(env);
        fetch = List.copyOf(fetch);
        constraints = List.copyOf(constraints);
        files = files.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Describes a shell command that runs as a process on the host's network. */
    public static TaskSpec ofShell(String line, Sizes sizes, Role role) {
        return new TaskSpec(
                TaskCommand.ofShell(line),
                Map.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NetworkSpec.HOST,
                sizes,
                RoleClaim.of(role),
                List.of(),
                SecretSpec.NONE,
                Collections.emptySortedMap(),
                MachineChoice.DEFAULT,
                TaskOptions.NONE);
    }

    TaskSpec with(Map<String, String> otherEnv, ContainerSpec otherContainer) {
        return new TaskSpec(
                command,
                otherEnv,
                fetch,
                user,
                executor,
                Optional.of(otherContainer),
                network,
                sizes,
                claim,
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    TaskSpec withFiles(SortedMap<String, ConfigFile> others) {
        return new TaskSpec(
                command,
                env,
                fetch,
                user,
                executor,
                container,
                network,
                sizes,
                claim,
                constraints,
                secrets,
                others,
                machines,
                options);
    }

    /** Returns a copy with the given opt-ins. */
    @Experimental
    public TaskSpec withMachines(MachineChoice other) {
        return other.equals(machines)
                ? this
                : new TaskSpec(
                        command,
                        env,
                        fetch,
                        user,
                        executor,
                        container,
                        network,
                        sizes,
                        claim,
                        constraints,
                        secrets,
                        files,
                        other,
                        options);
    }

    /** Returns a copy with the given options. */
    @Experimental
    public TaskSpec withOptions(TaskOptions other) {
        return other.equals(options)
                ? this
                : new TaskSpec(
                        command,
                        env,
                        fetch,
                        user,
                        executor,
                        container,
                        network,
                        sizes,
                        claim,
                        constraints,
                        secrets,
                        files,
                        machines,
                        other);
    }

    /** Returns a copy with another command. */
    @Experimental
    public TaskSpec withCommand(TaskCommand other) {
        return new TaskSpec(
                other,
                env,
                fetch,
                user,
                executor,
                container,
                network,
                sizes,
                claim,
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    /**
     * Returns a copy with another custom executor, or none.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskSpec withExecutor(Optional<ExecutorSpec> other) {
        return new TaskSpec(
                command,
                env,
                fetch,
                user,
                other,
                container,
                network,
                sizes,
                claim,
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    /** Returns the named volumes. */
    @Experimental
    public List<NamedMount> mounts() {
        return options.mounts();
    }

    /** Returns a copy with one instance's own volumes. */
    public TaskSpec forInstance(int index) {
        return mounts().isEmpty()
                ? this
                : withOptions(options.withMounts(
                        mounts().stream().map(mount -> mount.forInstance(index)).toList()));
    }

    /** Returns a sentence on why the named volumes let no task start now. */
    @Experimental
    public Optional<String> volumeObstacle(KnownVolumes known) {
        return mounts().isEmpty()
                ? Optional.empty()
                : new VolumeLocations(known)
                        .obstacle(claim.role(), mounts())
                        .map(text -> Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".");
    }

    /** Returns the Docker image, or empty for a process. */
    public Optional<String> image() {
        return container.map(ContainerSpec::image).filter(name -> !name.isEmpty());
    }

    /** Returns the names under which agents keep the models of these tasks. */
    public List<String> modelIds() {
        return options().models().isEmpty()
                ? List.of()
                : options().models().stream()
                        .map(one -> one.model().source().cacheId(claim.role()))
                        .toList();
    }

    /** Returns the names of {@link RuntimeStatus} that an agent must have. */
    public List<String> runtimes() {
        if (BuildField.isBuild(this)) {
            // Only a task with the agent's own rights may build with Docker.
            return user.filter(name -> !name.equals("root")).isPresent()
                    ? List.of(RuntimeStatus.PROCESS, RuntimeStatus.BUILDS, RuntimeStatus.BUILDAH)
                    : List.of(RuntimeStatus.PROCESS, RuntimeStatus.BUILDS);
        }
        var runtime =
                options().pluginRuntime().orElse(image().isPresent() ? RuntimeStatus.DOCKER : RuntimeStatus.PROCESS);
        var needed = options().python().isPresent() ? List.of(runtime, RuntimeStatus.PYTHON) : List.of(runtime);
        if (!options().steps().isEmpty()) {
            needed = Stream.concat(options().steps().stream().map(TaskStep::advertised), needed.stream())
                    .toList();
        }
        return PortFilter.isRequested(env)
                ? Stream.concat(needed.stream(), Stream.of(RuntimeStatus.PORT_FILTER))
                        .toList()
                : needed;
    }

    /** Returns the sorted names of all secrets that the tasks use, including those in templates. */
    public List<String> secretNames() {
        return Stream.concat(
                        Stream.concat(
                                secrets.names().stream(),
                                options().models().stream().flatMap(one -> one.model().secret().stream())),
                        files.values().stream()
                                .flatMap(file -> file.secrets().values().stream())
                                .map(SecretReference::name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether placement depends on where the workload's other tasks run. */
    public boolean dependsOnPeers() {
        return !constraints.isEmpty() && constraints.stream().anyMatch(Constraint::dependsOnPeers);
    }

    /** Returns a copy with the given role and user. */
    public TaskSpec withIdentity(Role role, Optional<String> otherUser) {
        return new TaskSpec(
                command,
                env,
                fetch,
                otherUser,
                executor,
                container,
                network,
                sizes,
                new RoleClaim(role, claim.reserved(), claim.revocable()),
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    /**
     * Returns the user as which an agent that switches users runs the tasks; empty for that of the agent or image.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Optional<String> hostUser() {
        return user.map(ImageUser::onHost)
                .or(() -> isConfined() && image().isEmpty() ? Optional.of(RoleUser.DEFAULT) : Optional.empty());
    }

    /** The launch policy, not the definition, confines a team. */
    boolean isConfined() {
        return options.confined() && !ServiceProtection.covers(claim.role());
    }

    /**
     * Returns a copy with another confinement.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskSpec withConfinement(Confinement other) {
        return other == options.confinement() ? this : withOptions(options.withConfinement(other));
    }

    /** Returns a copy whose tasks' tokens are revoked with this submitter. */
    public TaskSpec withSubmitter(Optional<String> submitter) {
        return submitter.equals(options.submitter()) ? this : withOptions(options.withSubmitter(submitter));
    }

    /** Returns a copy whose tasks hold revocable or regular resources. */
    public TaskSpec withRevocable(boolean revocable) {
        return revocable == claim.revocable()
                ? this
                : new TaskSpec(
                        command,
                        env,
                        fetch,
                        user,
                        executor,
                        container,
                        network,
                        sizes,
                        claim.withRevocable(revocable),
                        constraints,
                        secrets,
                        files,
                        machines,
                        options);
    }

    /**
     * Returns a copy with one more constraint.
     *
     * @since 0.6
     */
    @Experimental
    public TaskSpec withConstraint(Constraint added) {
        var all = Stream.concat(constraints.stream(), Stream.of(added)).toList();
        return new TaskSpec(
                command, env, fetch, user, executor, container, network, sizes, claim, all, secrets, files, machines,
                options);
    }

    /** Returns a copy whose container, if it has one, also has the given Docker parameters. */
    @Experimental
    public TaskSpec withParameters(List<ContainerInfo.Parameter> added) {
        var extended = container.map(old -> new ContainerSpec(
                old.type(),
                old.image(),
                old.forcePullImage(),
                old.privileged(),
                Stream.concat(old.parameters().stream(), added.stream()).toList(),
                old.volumes(),
                old.driverVolumes(),
                old.settings()));
        return new TaskSpec(
                command,
                env,
                fetch,
                user,
                executor,
                extended,
                network,
                sizes,
                claim,
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    /**
     * Returns a copy without the host volumes that only mount one of the named persistent volumes. They need no grant,
     * so this is the specification to check against a launch policy.
     */
    public TaskSpec withoutMountsOf(List<String> persistent) {
        var reduced = container.map(old -> new ContainerSpec(
                old.type(),
                old.image(),
                old.forcePullImage(),
                old.privileged(),
                old.parameters(),
                old.volumes().stream()
                        .filter(volume -> persistent.stream().noneMatch(volume::mountsPersistent))
                        .toList(),
                old.driverVolumes(),
                old.settings()));
        return new TaskSpec(
                command,
                env,
                fetch,
                user,
                executor,
                reduced,
                network,
                sizes,
                claim,
                constraints,
                secrets,
                files,
                machines,
                options);
    }

    /** Returns the requirements to report in a {@link io.moorage.workload.offer.WaitingWork}. */
    @Experimental
    public PlacementNeeds placementNeeds() {
        return new PlacementNeeds(
                constraints.stream().flatMap(one -> one.onAgent().stream()).toList(), List.of(), Optional.empty());
    }
}
