package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Lets a new process join the cgroups of a running one. */
public final class CgroupMembership {
    private CgroupMembership() {}

    /** Returns the exec prefix. It skips cgroups that the agent cannot write, as those are not the task's own. */
    public static List<String> joining(long pid, boolean revocable) throws IOException {
        var agent = CgroupMounts.ofThisProcess();
        var task = new CgroupMounts(agent.mountInfo(), Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")));
        var files = task.ownCgroups().stream()
                .filter(line -> !agent.ownCgroups().contains(line))
                .map(line -> line.split("[:,]", -1)[1])
                .flatMap(controller -> (controller.isEmpty() ? task.v2() : task.v1(controller)).stream())
                .map(mount -> mount.own().resolve("cgroup.procs"))
                .filter(Files::isWritable)
                .toList();
        return revocable ? EntryScript.revocablePrefix(files, Map.of(), false) : EntryScript.prefix(files, Map.of());
    }
}
