package io.moorage.agent.runtime;

import io.moorage.api.tenancy.RoleUser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A user of this host whose rights, and no others, a task has. Its agent is root. */
public record HostUser(String name, int uid, int gid, Path setpriv) {
    private static final String PATH = "/usr/local/bin:/usr/bin:/bin";

    private static final File NOTHING = new File("/dev/null");

    /** In the task's folder, and by itself: who opens them with more rights could be led elsewhere by a link that was put there meanwhile. */
    private static final String OPEN_OUTPUT = "exec >>stdout 2>>stderr\n";

    /** Gives a file or a folder to it; of a link the link itself, never what it leads to. */
    public void own(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * A task's command as it runs it, with all of its groups: the same process becomes the program, so that signals and exit codes are the
     * program's. What it says goes to the files stdout and stderr of the folder that it starts in.
     */
    public HandedOver running(List<String> argv, Map<String, String> environment) {
        var handedOver = HandedOver.of(OPEN_OUTPUT, argv, environment);
        return new HandedOver(become(handedOver.argv()), handedOver.environment());
    }

    /** Like {@link #running}, with an exec prefix that becomes this user in another way. */
    public static HandedOver runningAfter(List<String> prefix, List<String> argv, Map<String, String> environment) {
        var handedOver = HandedOver.of(OPEN_OUTPUT, argv, environment);
        var all = new ArrayList<>(prefix);
        all.addAll(handedOver.argv());
        return new HandedOver(all, handedOver.environment());
    }

    /** A command of a task as a process of the agent's own, which says nothing. */
    public HandedOver asking(List<String> argv, Map<String, String> environment) {
        var handedOver = HandedOver.of("", argv, environment);
        return new HandedOver(become(withoutTerminal(handedOver.argv())), handedOver.environment());
    }

    /** A command of the agent's own that has that user's rights, and nothing of the agent's environment, which the user could read. */
    public ProcessBuilder process(List<String> argv) {
        var builder = new ProcessBuilder(become(withoutTerminal(argv)));
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        return builder;
    }

    /** In the agent's session it could type into the terminal that the agent was started from. */
    private static List<String> withoutTerminal(List<String> argv) {
        var all = new ArrayList<>(List.of("setsid"));
        all.addAll(argv);
        return all;
    }

    private List<String> become(List<String> argv) {
        var all = new ArrayList<>(List.of(setpriv.toString()));
        all.addAll(setprivOptions());
        all.add("--");
        all.addAll(argv);
        return all;
    }

    /**
     * Does something small with its rights. Blocks. What it says is not read: other processes of that user could go on with it for ever.
     *
     * @param timeout after which it is given up, as they can also stop it
     * @return whether it was done
     */
    public boolean perform(Path folder, List<String> command, Duration timeout) throws IOException {
        var process = process(command)
                .directory(folder.toFile())
                .redirectInput(NOTHING)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the options of setpriv(1) that become this user. A role's user has no groups and cannot gain privileges. */
    public List<String> setprivOptions() {
        return RoleUser.id(name).isPresent()
                ? List.of("--reuid=" + uid, "--regid=" + gid, "--clear-groups", "--no-new-privs")
                : List.of("--reuid=" + uid, "--regid=" + gid, "--init-groups");
    }
}
