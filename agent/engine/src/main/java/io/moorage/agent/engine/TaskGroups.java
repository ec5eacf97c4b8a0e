package io.moorage.agent.engine;

import io.moorage.api.GroupMemberKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the members of task groups. Their order follows from which of them are active, so it needs no journal record. */
final class TaskGroups {
    private TaskGroups() {}

    /** Returns the active tasks in the group of a task. */
    static List<HeldTask> members(Turn turn, HeldTask held) {
        return members(turn.image(), held).toList();
    }

    /** Returns the starting sidecar or running init container that a task waits for. No runtime knows a waiting task's container. */
    static Optional<HeldTask> awaited(AgentImage image, HeldTask held) {
        if (startsFirst(held)) {
            return Optional.empty();
        }
        return members(image, held)
                .filter(TaskGroups::isAwaitedSidecar)
                .findFirst()
                .or(() -> members(image, held)
                        .filter(member -> member.kind() == GroupMemberKind.INIT)
                        .findFirst()
                        .filter(init -> !init.key().equals(held.key())));
    }

    static boolean startsFirst(HeldTask held) {
        return held.kind() == GroupMemberKind.SIDECAR
                && held.task()
                        .filter(task -> "true".equals(task.labels().get(GroupMemberKind.FIRST_LABEL)))
                        .isPresent();
    }

    /** Returns whether a task is a sidecar that starts first, and has never started. */
    static boolean isAwaitedSidecar(HeldTask held) {
        return startsFirst(held) && held.pid().isEmpty() && held.restart().isEmpty();
    }

    static boolean isWaiting(AgentImage image, HeldTask held) {
        return awaited(image, held).isPresent();
    }

    /** Returns whether a task is a sidecar that must keep running for other members. */
    static boolean isNeededSidecar(AgentImage image, HeldTask held) {
        return held.kind() == GroupMemberKind.SIDECAR
                && members(image, held).anyMatch(member -> member.kind() != GroupMemberKind.SIDECAR);
    }

    private static Stream<HeldTask> members(AgentImage image, HeldTask held) {
        return held.group().stream()
                .flatMap(id -> image.task(held.frameworkId(), id).stream())
                .filter(member -> member.live() && member.group().equals(held.group()));
    }
}
