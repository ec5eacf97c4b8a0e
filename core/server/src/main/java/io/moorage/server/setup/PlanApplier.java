package io.moorage.server.setup;

import io.moorage.agent.runtime.build.TrialBuild;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.SavedConnection;
import io.moorage.cli.command.Verb;
import io.moorage.codec.Sha256;
import io.moorage.server.setup.host.BuilderPackages;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.HostLayout;
import io.moorage.server.setup.host.HostService;
import io.moorage.server.setup.host.ServiceUsers;
import io.moorage.server.setup.host.SystemdUnit;
import io.moorage.trust.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out a plan. Every step can be repeated, so the same command completes a setup that was interrupted. */
record PlanApplier(HostPlan plan, HostLayout layout, Verb console) {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int POLLS_PER_REPORT = 30;

    void apply() throws IOException, InterruptedException {
        if (layout.isSystem()) {
            plan.installation().install();
        }
        if (plan.services().getFirst() instanceof MasterSetup master && master.createsCluster) {
            HostFile.text(master.unfinishedMarker, "", HostFile.Access.PUBLIC).write(Optional.empty());
        }
        // All files come first, so that a repeated command knows the services even if one of them failed.
        for (var setup : plan.services()) {
            write(setup);
        }
        plan.master().ifPresent(this::saveConnection);
        installBuilder();
        for (var setup : plan.services()) {
            if (!waitsForMaster(setup)) {
                setup.join();
                giveDirectoriesToUser(setup);
            }
            if (plan.systemd()) {
                start(setup);
            }
        }
        if (plan.systemd()) {
            plan.installation().deleteUnusedCopies();
        }
    }

    /** An agent looks for Buildah at its start. It runs everything else even if builds fail. */
    private void installBuilder() throws InterruptedException {
        var packages = BuilderPackages.of(console.invocation().environment());
        if (layout.isSystem() && plan.hasAgent() && !packages.missing().isEmpty()) {
            console.say("Installing %s, to build images.".formatted(String.join(", ", packages.missing())));
            packages.install().ifPresent(console::warn);
            if (TrialBuild.hasPrograms()) {
                TrialBuild.failure(layout.data(HostService.agent))
                        .ifPresent(cause -> console.warn(
                                "A trial build failed, so teams cannot build on this host. It ended with:%n%s%nFix the cause, and check with 'moor doctor'."
                                        .formatted(cause)));
            }
        }
    }

    /** Without systemd, the operator has yet to start the master from which an ingress gets its credential. */
    private boolean waitsForMaster(ServiceSetup setup) {
        return setup instanceof IngressSetup
                && !plan.systemd()
                && plan.services().getFirst() instanceof MasterSetup master
                && !master.isReady();
    }

    private void write(ServiceSetup setup) throws IOException, InterruptedException {
        if (layout.isSystem()) {
            ServiceUsers.create(
                    setup.service.user(),
                    setup.data(),
                    setup instanceof MasterSetup master ? master.store.ownerId() : Optional.empty());
        }
        HostFile.createDirectories(setup.data());
        HostFile.createDirectories(layout.home(setup.service));
        for (var file : setup.files()) {
            boolean current = file.isCurrent();
            file.write(setup.user());
            if (!current) {
                console.say("Wrote " + file.path());
            }
        }
    }

    private void giveDirectoriesToUser(ServiceSetup setup) throws IOException, InterruptedException {
        if (layout.isSystem()) {
            ServiceUsers.giveTo(setup.service.user(), setup.data());
            ServiceUsers.giveTo(setup.service.user(), layout.home(setup.service));
        }
    }

    private void saveConnection(MasterSetup master) {
        new Authorities(console.invocation())
                .remember(Authority.of(master.secret).certificate());
        new SavedConnection(master.cluster().urls(), Optional.of(master.secretFile)).write(console.invocation());
    }

    private void start(ServiceSetup setup) throws IOException, InterruptedException {
        var unit = new SystemdUnit(setup.service);
        boolean wasRunning = unit.isRunning();
        console.say("Waiting for %s.".formatted(setup.service.unit()));
        unit.activate(version(setup));
        long start = System.nanoTime();
        for (int polls = 1; !setup.isReady(); polls++) {
            if (polls % POLLS_PER_REPORT == 0) {
                console.say("Still waiting. Follow its log with 'journalctl -fu %s'.".formatted(setup.service.unit()));
            }
            if (!unit.isRunning()) {
                throw exited(setup, unit, wasRunning);
            }
            if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                throw setup.rejection(
                        "It is not ready after %d minutes. Its log ends with:%n%s"
                                .formatted(START_TIMEOUT.toMinutes(), unit.lastLogLines()),
                        "It keeps trying. Check the network between the hosts, and repeat this command.");
            }
            Thread.sleep(POLL_INTERVAL);
        }
        console.say("The %s is running.".formatted(setup.service));
    }

    /** A mistyped setting must not leave a service down that ran before. */
    private FailedException exited(ServiceSetup setup, SystemdUnit unit, boolean wasRunning)
            throws IOException, InterruptedException {
        var cause = "It exited. Its log ends with:\n" + unit.lastLogLines();
        if (!wasRunning || setup.previousConfig.equals(setup.config.text())) {
            return setup.rejection(cause, "Fix the error above and repeat this command.");
        }
        setup.configFile(setup.previousConfig).write(setup.user());
        unit.activate(version(setup));
        return setup.rejection(cause, "It is restarting with its previous settings. Fix the error above and retry.");
    }

    /** An agent's certificate does not count, because the agent renews it while it runs. */
    private String version(ServiceSetup setup) throws IOException {
        var files = new ArrayList<>(List.of(
                layout.config(setup.service),
                Path.of("/etc/systemd/system", setup.service.unit()),
                Path.of("/etc/default/moorage-" + setup.service)));
        setup.filesOfJoining().stream()
                .filter(file -> !(setup instanceof MasterSetup) && !file.endsWith("identity.pem"))
                .forEach(files::add);
        var version = new StringBuilder(plan.installation().target() + "\n");
        for (var file : files) {
            version.append(Files.exists(file) ? Sha256.of(file) : "-").append('\n');
        }
        if (setup instanceof AgentSetup) {
            version.append(
                    BuilderPackages.of(console.invocation().environment()).missing());
        }
        return version.toString();
    }
}
