package io.moorage.agent.runtime.build;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the image of a build that has succeeded, and writes its name into the sandbox. Blocks. */
record BuildResults(ImageBuilds.Host host, HostUsers users) {
    private static final Logger LOG = LoggerFactory.getLogger(BuildResults.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The rename comes first, so that an agent which stops meanwhile finds either the result or the image. */
    private static final String FINISH = "echo \"$1\" >result.new && mv result.new \"$2\" && rm -rf \"$3\" \"$4\"";

    void publish(ContainerConfig config) throws IOException, InterruptedException {
        var sandbox = Path.of(config.sandbox());
        if (Files.exists(sandbox.resolve(ImageBuild.RESULT), LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        var role = host.roleOf(config.containerId()).orElseThrow(() -> new IOException("the task has no role"));
        var user = users.of(config.task());
        var name = user.isPresent()
                ? host.publishLayout(role, sandbox, BuildCommands.LAYOUT)
                : host.publishFromDocker(role, imageId(sandbox).strip());
        var finish = List.of(
                "/bin/sh", "-c", FINISH, "finish", name, ImageBuild.RESULT, BuildCommands.LAYOUT, ImageBuild.CONTEXT);
        if (!run(user, sandbox, finish)) {
            throw new IOException("cannot write its name into the sandbox");
        }
    }

    private static String imageId(Path sandbox) throws IOException {
        try (var file = TaskFile.OPENER.open(sandbox, List.of(BuildCommands.IMAGE_ID), false)) {
            return Files.readString(file.path());
        }
    }

    /** Adds the cause of a failure to the task's log. A job's result has only the exit code. */
    void explain(ContainerConfig config, String message) throws InterruptedException {
        try {
            run(
                    users.of(config.task()),
                    Path.of(config.sandbox()),
                    List.of("/bin/sh", "-c", "printf '%s\\n' \"$0\" >>stderr", message));
        } catch (IOException e) {
            LOG.debug("Cannot write to the log in '{}'.", config.sandbox(), e);
        }
    }

    private static boolean run(Optional<HostUser> user, Path sandbox, List<String> command)
            throws IOException, InterruptedException {
        return user.isPresent()
                ? user.get().perform(sandbox, command, TIMEOUT)
                : new ProcessBuilder(command)
                                .directory(sandbox.toFile())
                                .redirectError(ProcessBuilder.Redirect.DISCARD)
                                .start()
                                .waitFor()
                        == 0;
    }
}
