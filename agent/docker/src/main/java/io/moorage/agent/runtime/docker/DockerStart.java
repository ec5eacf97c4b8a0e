package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import io.moorage.agent.runtime.ImageUserFiles;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.StartGate;
import io.moorage.api.StartReport;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

/** Creates and starts one container. Blocks; used by several threads. */
final class DockerStart {
    /** What became of it. */
    sealed interface Outcome {
        /** It runs, or ran and has ended by now. */
        record Started(EngineState state, StartReport report) implements Outcome {
            Started(EngineState state) {
                this(state, StartReport.NONE);
            }
        }

        /** The engine does not have its image, or its role must pull that first. */
        record ImageMissing() implements Outcome {}

        /** It was killed before it ran. */
        record Cancelled() implements Outcome {}

        /** It never ran. */
        record Failed(String sentence) implements Outcome {}
    }

    /** Docker's and Podman's words. */
    private static final Pattern NO_IMAGE = Pattern.compile("(?i)no such image|image not known");

    private final DockerEngine engine;
    private final Images images;
    private final ImageAccess access;
    private final IsolatorChain isolators;
    private final ContainerCreation creation;
    private final DockerConfig config;
    private final GroupNetworks groups;
    private final IdlePriority idle;
    private final ContainerUser user;
    private final DockerNames names;
    private final ContainerWeights weights;
    private final KeptData kept;

    DockerStart(
            DockerEngine engine,
            IsolatorChain isolators,
            DockerConfig config,
            GroupNetworks groups,
            Images images,
            ImageAccess access,
            IdlePriority idle,
            ContainerUser user,
            DockerNames names,
            KeptData kept) {
        this.kept = kept;
        this.weights = new ContainerWeights(engine);
        this.user = user;
        this.names = names;
        this.idle = idle;
        this.images = images;
        this.access = access;
        this.groups = groups;
        this.engine = engine;
        this.isolators = isolators;
        this.creation = new ContainerCreation(config);
        this.config = config;
    }

    ContainerWeights weights() {
        return weights;
    }

    /** May be called again for the same container after the engine did not answer. */
    Outcome start(ContainerConfig container, String name, StartGate gate) throws EngineUnavailableException {
        try {
            Sandbox.create(Path.of(container.sandbox()));
        } catch (IOException e) {
            return failed(container, "failed to create sandbox '%s' (%s)".formatted(container.sandbox(), e));
        }
        var limits = Limits.of(container.task())
                .tightened(new Limits(Limits.NONE.cpuShares(), Limits.NONE.memBytes(), config.pidsMax()));
        return switch (isolators.prepare(container, limits)) {
            case Isolation isolation -> start(container, isolation, name, gate);
            case Preparation.Refused refused -> new Outcome.Failed(refused.sentence());
        };
    }

    private Outcome start(ContainerConfig container, Isolation isolation, String name, StartGate gate)
            throws EngineUnavailableException {
        try {
            if (access.isClosedTo(container)) {
                return new Outcome.ImageMissing();
            }
            TenantBridge.prepare(engine, isolation);
            InternalNetwork.prepare(engine, container);
            NamedNetworks.require(engine, container.networks());
            groups.join(container, isolation);
            boolean fresh;
            try {
                fresh = create(container, isolation, name);
            } catch (NotFoundException e) {
                // The status also stands for a missing network, volume plugin or container.
                if (NO_IMAGE.matcher(String.valueOf(e.getMessage())).find()
                        || !images.present(
                                container.task().container().orElseThrow().image())) {
                    return new Outcome.ImageMissing();
                }
                throw e;
            }
            var outcome = fresh ? run(container, name, gate) : runUnlessItRan(container, name, gate);
            if (outcome instanceof Outcome.Started started && started.state() instanceof EngineState.Running running) {
                var limits = ContainerCreation.lowered(isolation.limits(), container);
                weights.correct(name, running.pid(), idle.restrict(container, limits));
            }
            return outcome;
        } catch (IllegalArgumentException e) {
            return failed(container, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return failed(container, "failed to prepare a directory for the container (%s)".formatted(e));
        } catch (DockerException e) {
            return failed(
                    container,
                    "Docker engine error: " + String.valueOf(e.getMessage()).strip());
        }
    }

    /** The engine takes a name once: one that is there is an earlier try whose answer was lost. */
    private boolean create(ContainerConfig container, Isolation isolation, String name)
            throws IOException, EngineUnavailableException {
        var info = container.task().container().orElseThrow();
        var create = engine.streams().createContainerCmd(engine.reference(info.image()));
        RequestedDirectories.createOnHost(container);
        var logs = LogDrivers.of(engine.info()).limitedTo(DockerDisk.logFileBytes(engine, config));
        creation.describe(container, isolation, logs, MesosImage.inspect(engine, info), create);
        if (container.hasImageUser()) {
            ImageUserProfile.apply(container, create);
        } else if (info.mesosImage()) {
            ContainerUser.useHostAccount(create);
        }
        user.addAccount(container, create);
        names.describe(container, Objects.requireNonNull(create.getHostConfig()));
        idle.apply(container, Objects.requireNonNull(create.getHostConfig()));
        weights.describe(Objects.requireNonNull(create.getHostConfig()));
        if (engine.local() && SelinuxLabels.enabled(engine.info())) {
            SelinuxLabels.apply(container, Objects.requireNonNull(create.getHostConfig()));
        }
        kept.describe(container, name, engine.reference(info.image()), Objects.requireNonNull(create.getHostConfig()));
        if (!SigtermScope.sessionOnly(container)) {
            ShellTermination.install(create);
        }
        IsolatorOptions.wrap(engine, isolation.commandPrefix(), create);
        try {
            engine.call(docker -> create.exec());
            return true;
        } catch (ConflictException e) {
            return false;
        }
    }

    /** What ran once is not started again. A name that is taken by nothing is an earlier try that the engine still works at. */
    private Outcome runUnlessItRan(ContainerConfig container, String name, StartGate gate)
            throws IOException, EngineUnavailableException {
        var before = EngineState.ask(engine, name);
        if (before instanceof EngineState.Absent) {
            var custom = CustomNames.of(container);
            if (custom.isPresent()) {
                return failed(container, "another container on this host has the name '%s'".formatted(custom.get()));
            }
            throw new EngineUnavailableException("container creation is still in progress");
        }
        return before instanceof EngineState.Created ? run(container, name, gate) : new Outcome.Started(before);
    }

    private Outcome run(ContainerConfig container, String name, StartGate gate)
            throws IOException, EngineUnavailableException {
        if (access.isClosedTo(container, name)) {
            destroy(name);
            return new Outcome.ImageMissing();
        }
        NamedNetworks.connectOthers(engine, name, container.networks());
        var uid = ContainerUser.uid(engine, name);
        new VolumeSeeding(engine, config.owner()).seed(container, uid.orElse(0));
        if (container.hasImageUser()) {
            ImageUserFiles.of(container).prepare(uid.orElse(0));
        } else if (uid.isPresent() && uid.get() != 0) {
            SandboxAccess.grant(container, uid.get());
        } else if (uid.isPresent()) {
            SandboxAccess.openToAllUsers(container);
        }
        RequestedDirectories.createInVolumes(container);
        TemporaryMounts.fill(container);
        kept.fill(container);
        if (!gate.pass()) {
            return new Outcome.Cancelled();
        }
        try {
            names.start(
                    container,
                    name,
                    uid.orElse(0),
                    () -> engine.call(docker -> docker.startContainerCmd(name).exec()));
        } catch (NotModifiedException e) {
            return new Outcome.Started(EngineState.ask(engine, name));
        }
        return new Outcome.Started(EngineState.ask(engine, name));
    }

    /** One that never ran, or whose end is known: with all that it left at the engine. */
    void destroy(String name) throws EngineUnavailableException {
        boolean keepsVolumes = kept.earlier().keep(name);
        try {
            engine.call(docker -> docker.removeContainerCmd(name)
                    .withForce(true)
                    .withRemoveVolumes(!keepsVolumes)
                    .exec());
            kept.earlier().forget(name);
        } catch (NotFoundException | ConflictException e) {
            return; // gone, or going
        }
    }

    private static Outcome.Failed failed(ContainerConfig container, String why) {
        return new Outcome.Failed("Cannot start container '%s' of task '%s': %s."
                .formatted(
                        container.containerId().value(),
                        container.task().taskId().value(),
                        why));
    }
}
