package io.moorage.agent.runtime.process;

import com.sun.jna.Native;
import io.moorage.agent.keeper.KeeperMain;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.names.TaskNames;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * How process tasks are run.
 *
 * @param keeperDirectory the keeper's own, one per agent; a short path, for a socket lies in it
 * @param javaHome the runtime that the keeper runs on
 * @param keeperClasspath the keeper's module and JNA
 * @param startsMax containers that are prepared and started at once
 * @param keeperDeadline for one answer of the keeper, and for a new one to listen
 * @param pidsMax processes and threads of one container; absent for no bound
 * @param users as whom tasks run
 * @param names the service names that tasks get
 */
public record ProcessConfig(
        Path keeperDirectory,
        Path javaHome,
        List<Path> keeperClasspath,
        int startsMax,
        Duration keeperDeadline,
        OptionalLong pidsMax,
        HostUsers users,
        TaskNames.Source names) {
    public ProcessConfig {
        keeperClasspath = List.copyOf(keeperClasspath);
        if (startsMax < 1) {
            throw new IllegalArgumentException(
                    "The limit on concurrent container starts must be at least 1; got %d.".formatted(startsMax));
        }
    }

    /** With this process' own Java runtime and class path. */
    public static ProcessConfig in(Path keeperDirectory) {
        return new ProcessConfig(
                keeperDirectory,
                Path.of(System.getProperty("java.home")),
                List.of(whereIs(KeeperMain.class), whereIs(Native.class)),
                4,
                Duration.ofSeconds(20),
                OptionalLong.of(32_768),
                HostUsers.agentAlone(),
                TaskNames.Source.NONE);
    }

    /** The same, but for as whom tasks run. */
    public ProcessConfig with(HostUsers others) {
        return new ProcessConfig(
                keeperDirectory, javaHome, keeperClasspath, startsMax, keeperDeadline, pidsMax, others, names);
    }

    /** Returns this configuration with service names. */
    public ProcessConfig with(TaskNames.Source source) {
        return new ProcessConfig(
                keeperDirectory, javaHome, keeperClasspath, startsMax, keeperDeadline, pidsMax, users, source);
    }

    private static Path whereIs(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("Cannot find the JAR that contains " + type + ".", e);
        }
    }
}
