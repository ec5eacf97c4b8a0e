package io.moorage.agent.runtime.process;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jna.NativeLibrary;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.contract.TaskOutput;
import io.moorage.agent.runtime.extension.ExtendedRuntime;
import io.moorage.agent.runtime.health.SandboxCommands;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.isolation.Mount;
import io.moorage.testkit.runtime.ExecResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The own {@code /tmp} and process list of real processes, with the agent's data below the host's {@code /tmp}. */
@Tag("root")
class PrivateViewTest {
    private static final String RED = "1900000011:1900000011";
    private static final String BLUE = "1900000012:1900000012";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path directory;

    private static ExtendedRuntime agent;
    private static PrivateViews views;

    @BeforeAll
    static void start() throws Exception {
        Files.setAttribute(directory, "unix:mode", 0755);
        open(List.of());
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --mount true").start().waitFor() == 0,
                "Needs root with mount namespaces.");
    }

    private static void open(List<ContainerConfig> known) {
        var config = ProcessConfig.in(directory.resolve("keeper")).with(HostUsers.named());
        agent = new ExtendedRuntime(directory, TIMEOUT, plugins -> {
                    var runtime = new ProcessContainerizer(config, List.of(), plugins);
                    views = runtime.views();
                    return runtime;
                })
                .recover(known);
        agent.launched.addAll(known);
    }

    @BeforeEach
    void reset() {
        agent.extensions.remove("test");
    }

    @AfterAll
    static void stop() {
        agent.close();
        KeeperContainers.end(directory, agent.launched);
    }

    @Test
    void shouldGiveEachTaskItsOwnTmpInItsSandbox() throws Exception {
        var name = UUID.randomUUID().toString();
        for (var user : List.of(RED, RED, BLUE)) {
            assertThat(agent.output(as(user, "set -e; mkdir /tmp/" + name + "; stat -c '%a %u' /tmp; touch ~/home")))
                    .containsExactly("1777 0");
            assertThat(Path.of(agent.launched.getLast().sandbox(), PrivateView.DIRECTORY, name))
                    .isDirectory();
        }
        assertThat(PrivateView.TMP.resolve(name)).doesNotExist();
    }

    @Test
    void shouldShareTheHostsTmpOnlyOnRequestOrOutsideTeams() throws Exception {
        var script = "stat -c %i /tmp; test -e /proc/1 && echo all || echo own";
        var inode = Files.getAttribute(PrivateView.TMP, "unix:ino").toString();
        var optOut = CommandInfo.shell(script, Map.of(PrivateViews.VARIABLE, "false"))
                .as(Optional.of(RED));

        assertThat(agent.output(shell("").command(optOut))).containsExactly(inode, "own");
        assertThat(agent.output(as("nobody", script))).containsExactly(inode, "all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var/tmp/", "/dev/shm/"})
    void shouldShareADirectoryOnlyWithinATeamAlsoAfterARestartOfTheAgent(String shared) throws Exception {
        var file = shared + UUID.randomUUID();
        var probe = "test -e %s && echo found || echo absent".formatted(file);
        agent.output(as(RED, "echo red >" + file));
        agent.close();
        open(agent.launched);
        reset();

        assertThat(Path.of(file)).doesNotExist();
        assertThat(agent.output(as(BLUE, probe))).containsExactly("absent");
        assertThat(agent.output(as("nobody", probe))).containsExactly("absent");
        assertThat(agent.output(as(RED, "cat %1$s; rm %1$s".formatted(file)))).containsExactly("red");
    }

    @Test
    void shouldKeepTheEngineInstallationsThatEarlierTasksUse() throws Exception {
        var cache = "/var/tmp/moorage-engines-1900000011";
        var slurm = "/var/tmp/moorage-slurm-1900000011";
        agent.output(shell("mkdir -p -m 700 %1$s; echo old >%1$s/ray; chown -R %2$s %1$s".formatted(cache, RED)));
        var script = "cat %s/ray; stat -c %%u:%%a %s".formatted(cache, slurm);
        try {
            assertThat(agent.output(shell("")
                            .command(CommandInfo.shell(script, Map.of("ENGINE_NAME", "ray"))
                                    .as(Optional.of(RED)))))
                    .containsExactly("old", "1900000011:700");
            assertThat(Path.of(slurm)).isDirectory();
            assertThat(agent.output(as(BLUE, "ls -A /var/tmp; echo end"))).containsExactly("end");
        } finally {
            for (var path : List.of(cache + "/ray", cache, slurm)) {
                Files.deleteIfExists(Path.of(path));
            }
        }
    }

    @Test
    void shouldShowATaskOnlyItsOwnSecretFilesAndLeaveNoMountPoint() throws Exception {
        var secrets = Files.createDirectory(TeamDirectories.SHM.resolve("moorage-secrets-" + UUID.randomUUID()));
        var key = Files.writeString(secrets.resolve("key"), "found\n");
        var volume = new ContainerInfo.Volume(key.toString(), "key", false);
        var info = ContainerInfo.process(List.of(), List.of(), List.of()).withVolumes(List.of(volume));
        try {
            assertThat(agent.output(as(RED, "cat key").container(Optional.of(info))))
                    .containsExactly("found");
            assertThat(agent.output(as(RED, "test -e %s || echo absent".formatted(key))))
                    .containsExactly("absent");
        } finally {
            Files.delete(key);
            Files.delete(secrets);
        }
        assertThat(agent.output(as(RED, "test -e %s || echo absent".formatted(secrets))))
                .containsExactly("absent");
    }

    @Test
    void shouldNotLetATaskMoveAnotherOwnersFileIntoASharedDirectory() throws Exception {
        var volume = Files.createDirectory(directory.resolve("volume"));
        Files.setAttribute(volume, "unix:mode", 0777);
        var file = Files.createFile(volume.resolve("file"));
        Files.setAttribute(file, "unix:mode", 0644);
        var script = "mv %1$s %2$s && stat -c %%u %2$s && rm %2$s"
                .formatted(
                        file, TeamDirectories.VAR_TMP.resolve(UUID.randomUUID().toString()));
        var withHostsTmp = CommandInfo.shell(script, Map.of(PrivateViews.VARIABLE, "false"))
                .as(Optional.of(RED));

        assertThat(agent.output(shell("").command(withHostsTmp))).containsExactly("1900000011");
        assertThat(agent.output(as(RED, "grep -o ' /var/tmp ' /proc/self/mountinfo")))
                .isNotEmpty();
    }

    @Test
    void shouldStartOnlyATaskThatAcceptsTheHostsTmpOnAnAgentThatCannotMount() throws Exception {
        var config = ProcessConfig.in(directory.resolve("unprivileged")).with(HostUsers.named());
        var none = new IsolatorChain(List.of());
        var optOut = CommandInfo.shell("true", Map.of(PrivateViews.VARIABLE, "false"))
                .as(Optional.of(RED));
        agent.output(as(RED, "true"));
        var needsOwn = agent.launched.getLast();
        agent.output(shell("").command(optOut));
        var acceptsShared = agent.launched.getLast();

        try (var namespace = new MountNamespace(config.keeperDirectory().resolve("mounts"));
                var thread = Executors.newSingleThreadExecutor()) {
            var errors = new WrapperErrors(config.keeperDirectory().resolve("errors"));
            var requests = new StartRequests(none, none, config, errors, namespace, views);
            thread.submit(PrivateViewTest::dropRightToMount).get();

            assertThatThrownBy(() ->
                            thread.submit(() -> requests.prepare(needsOwn)).get())
                    .hasMessageContainingAll("needs its own /tmp", PrivateViews.VARIABLE);
            assertThat(thread.submit(() -> requests.prepare(acceptsShared))).succeedsWithin(TIMEOUT);
        }
    }

    /** Drops CAP_SYS_ADMIN in this thread and those that it starts; see capset(2). */
    private static void dropRightToMount() {
        var sets = new int[6];
        Object[] arguments = {new int[] {0x20080522, 0}, sets};
        assertThat(NativeLibrary.getProcess().getFunction("capget").invokeInt(arguments))
                .isZero();
        sets[0] &= ~(1 << 21);
        assertThat(NativeLibrary.getProcess().getFunction("capset").invokeInt(arguments))
                .isZero();
    }

    @Test
    void shouldListOnlyTheTeamsProcesses() throws Exception {
        var red = running("echo; exec sleep 600");

        assertThat(agent.output(as(BLUE, "stat -c %u /proc/[0-9]*/ | sort -u; test ! -e /proc/" + red.pid())))
                .containsExactly("1900000012");
    }

    @Test
    void shouldLetATaskCopyAndEmptyItsSandbox() throws Exception {
        assertThat(agent.output(
                        as(RED, "cp -r . /tmp/copy && chmod -R u+w . && { rm -rf ./.moorage*; ls /tmp/copy; }")))
                .contains("stdout");
    }

    @Test
    void shouldKeepMountsVolumesAndWrappersBelowTmp(@TempDir Path volume, @TempDir Path tools) throws Exception {
        Files.setAttribute(volume, "unix:mode", 0755);
        Files.setAttribute(tools, "unix:mode", 0755);
        var key = Files.writeString(volume.resolve("key"), "found\n");
        var wrapper = Files.createSymbolicLink(tools.resolve("env"), Path.of("/usr/bin/env"));
        agent.put(
                "test",
                launch -> launch.unchanged()
                        .withMount(new Mount(key.toString(), "key", true))
                        .withCommandPrefix(List.of(wrapper.toString())));
        var info = new ContainerInfo(
                "",
                ContainerInfo.Network.HOST,
                List.of(),
                List.of(new ContainerInfo.Volume(volume.toString(), "data", false)),
                List.of(),
                false,
                false);

        assertThat(agent.output(as(RED, "cat ~/key data/key").container(Optional.of(info))))
                .containsExactly("found", "found");
    }

    @Test
    void shouldNotStartATaskWhoseFilesReplaceTheDirectory(@TempDir Path elsewhere) throws Exception {
        var mode = Files.getAttribute(elsewhere, "unix:mode");
        agent.put("test", launch -> {
            try {
                Files.createSymbolicLink(
                        Files.createDirectories(Path.of(launch.config().sandbox()))
                                .resolve(PrivateView.DIRECTORY),
                        elsewhere);
                return launch.unchanged();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(agent.failure(as(RED, "true"))).contains(PrivateView.DIRECTORY, "contains a link");
        assertThat(Files.getAttribute(elsewhere, "unix:mode")).isEqualTo(mode);
    }

    @Test
    void shouldShowTheViewToExecAndChecksAfterARestartOfTheAgent() throws Exception {
        var started = running("echo mine >/tmp/ready; trap 'exit 7' TERM; echo; sleep 600 & wait");
        var config = agent.launched.getLast();
        agent.close();
        open(agent.launched);
        reset();
        agent.events.started(started.containerId());
        var script = "test ! -e /proc/1 && test -e /proc/%d && test -d %s && cat /tmp/ready"
                .formatted(started.pid(), config.sandbox());

        var exec = agent.runtime.exec(config, started.pid(), ExecResult.shell(script, Optional.empty()));

        assertThat(ExecResult.of(exec).stdout()).isEqualTo("mine\n");
        var outside =
                new SandboxCommands(HostUsers.named(), any -> Optional.of(Path.of("/etc/hosts")), Optional.of(views));
        for (var probes : List.of(agent.plugins.probes(), outside)) {
            assertThat(probes.run(config, CommandInfo.shell(script, Map.of()), TIMEOUT)
                            .problem())
                    .isEmpty();
        }
        agent.runtime.signal(started.containerId(), 15);
        assertThat(agent.events.exited(started.containerId()).exit()).isEqualTo(new ExitStatus.Exited(7));
    }

    /** A task of root that switches to the team's user stands in for one that an earlier release started without a view. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheTmpOfARunningGroupAcrossRestartsOfTheAgent(boolean shared) throws Exception {
        var file = PrivateView.TMP.resolve(UUID.randomUUID().toString());
        var line = "echo mine >%s; echo; exec sleep 600".formatted(file);
        var withoutView = "chown -R %s .; exec setpriv --reuid 1900000011 --regid 1900000011 --clear-groups sh -c '%s'"
                .formatted(RED, line);
        var started = agent.events.started(agent.launch(shared ? shell(withoutView) : as(RED, line)));
        TaskOutput.awaitLine(agent.sandbox(started.containerId()).resolve("stdout"));
        var group = new ContainerConfig.Parent(
                new ContainerId(UUID.randomUUID().toString()), directory.toString(), List.of());
        var main = member(started.containerId(), agent.launched.removeLast().token(), "", group);
        agent.launched.add(main);
        var read = "cat " + file;
        try {
            for (int restart = 0; restart < 2; restart++) {
                agent.close();
                open(agent.launched);
                agent.events.started(started.containerId());

                var exec = agent.runtime.exec(main, started.pid(), ExecResult.shell(read, Optional.empty()));
                assertThat(ExecResult.of(exec).stdout()).isEqualTo("mine\n");
                var outside = new SandboxCommands(HostUsers.named(), any -> Optional.empty(), Optional.of(views));
                for (var probes : List.of(agent.plugins.probes(), outside)) {
                    assertThat(probes.run(main, CommandInfo.shell(read, Map.of()), TIMEOUT)
                                    .problem())
                            .isEmpty();
                }
                var id = UUID.randomUUID().toString();
                var sidecar = member(new ContainerId(id), id.replace("-", ""), read, group);
                agent.runtime.launch(sidecar);
                assertThat(agent.events.exited(sidecar.containerId()).exit())
                        .isEqualTo(new ExitStatus.Exited(shared ? 0 : 1));
                assertThat(agent.output(as(RED, "test -e %s || echo absent".formatted(file))))
                        .containsExactly("absent");
            }
            assertThat(Files.exists(file)).isEqualTo(shared);
        } finally {
            agent.runtime.signal(started.containerId(), 9);
            Files.deleteIfExists(file);
        }
    }

    private static ContainerConfig member(ContainerId id, String token, String line, ContainerConfig.Parent group) {
        return new ContainerConfig(
                id,
                new FrameworkId("f"),
                as(RED, line).build(),
                agent.sandbox(id).toString(),
                List.of(),
                new TreeMap<>(Map.of("PATH", "/usr/bin:/bin")),
                token,
                Optional.of(group));
    }

    @Test
    void shouldShowTheLayersOfBuildsButNothingElseBelowAClosedDirectory() throws Exception {
        var layers = Files.createDirectory(directory.resolve("builds"));
        var other = Files.createDirectory(directory.resolve("other"));
        Files.setAttribute(directory, "unix:mode", 0700);
        try {
            var probe =
                    "for path in %s %s; do test -d $path && echo found || echo absent; done".formatted(layers, other);
            assertThat(agent.output(as(RED, probe))).containsExactly("found", "absent");
        } finally {
            Files.setAttribute(directory, "unix:mode", 0755);
        }
    }

    @Test
    void shouldReportTheSignalThatKilledATask() throws Exception {
        assertThat(agent.events
                        .exited(agent.launch(as(RED, "kill -USR1 $$"), "ct:1:"))
                        .exit())
                .isEqualTo(new ExitStatus.Signalled(10));
    }

    private static ContainerEvent.Started running(String line) throws Exception {
        var started = agent.events.started(agent.launch(as(RED, line)));
        TaskOutput.awaitLine(agent.sandbox(started.containerId()).resolve("stdout"));
        return started;
    }

    private static TaskInfoBuilder as(String user, String line) {
        return shell("").command(CommandInfo.shell(line, Map.of()).as(Optional.of(user)));
    }
}
