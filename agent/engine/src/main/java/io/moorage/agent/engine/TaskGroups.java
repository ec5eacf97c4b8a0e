package io.moorage.agent.engine;

import java.util.List;

/** Finds the members of task groups. */
final class TaskGroups {
    private TaskGroups() {}

    /** Returns the active tasks in the group of a task. */
    static List<HeldTask> members(Turn turn, HeldTask held) {
        return held.group().stream()
                .flatMap(id -> turn.image().task(held.frameworkId(), id).stream())
                .filter(member -> member.live() && member.group().equals(held.group()))
                .toList();
    }
}
