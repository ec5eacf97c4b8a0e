package io.moorage.agent.runtime.isolation;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.isolation.Launch;
import java.util.List;
import java.util.regex.Pattern;

/** Chooses the wrapper of a command that enters a running task. */
public final class ExecWrapper {
    /** The choice rests on the isolator's words alone, because a task can make its processes look like anything. */
    private static final Pattern CREATES_NAMESPACES = Pattern.compile("(.*/)?(bwrap|unshare)");

    private ExecWrapper() {}

    /**
     * Returns one isolator's command prefix, whose restrictions the command must get too. A prefix that creates namespaces is left out
     * for a process task: the command joins the task's, in which it could not create them again.
     */
    public static List<String> of(Launch launch, List<String> commandPrefix) {
        return RuntimeFeatures.runtimeOf(launch.config().task()).equals(RuntimeStatus.PROCESS)
                        && countTools(commandPrefix) > 0
                ? List.of()
                : commandPrefix;
    }

    /** Returns how many words of a command line name a program that creates namespaces. */
    public static long countTools(List<String> words) {
        return words.stream().filter(CREATES_NAMESPACES.asMatchPredicate()).count();
    }
}
