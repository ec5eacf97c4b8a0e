package io.moorage.master.lists;

import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.DiskAccount;
import java.util.Comparator;
import java.util.Optional;

/** Finds agents with a nearly full disk. Each has one problem, whose title does not change while it lasts. */
final class DiskProblems {
    private DiskProblems() {}

    static Optional<Problem> of(LiveAgent agent) {
        return agent.disk()
                .flatMap(account -> account.fileSystems().stream()
                        .filter(disk -> disk.status() != DiskAccount.Status.OK)
                        .max(Comparator.comparing(DiskAccount.FileSystem::status))
                        .map(disk -> new Problem(
                                disk.status() == DiskAccount.Status.CRITICAL,
                                "disk",
                                new Subject(Subject.Type.AGENT, agent.id().value()),
                                "Agent '%s' has a nearly full disk"
                                        .formatted(agent.info().hostname()),
                                "Its %s disk has %s free. %s 'moor describe %s' shows what takes the space."
                                        .formatted(
                                                disk.name(),
                                                free(disk),
                                                fix(account),
                                                agent.id().value()))));
    }

    private static String free(DiskAccount.FileSystem disk) {
        boolean inodes = disk.totalInodes() > 0
                && (double) disk.freeInodes() / disk.totalInodes() < (double) disk.freeBytes() / disk.totalBytes();
        return inodes
                ? "%d of %d inodes".formatted(disk.freeInodes(), disk.totalInodes())
                : "%d of %d MiB".formatted(disk.freeBytes() >> 20, disk.totalBytes() >> 20);
    }

    private static String fix(DiskAccount account) {
        return account.managed()
                ? "Delete files or enlarge the disk."
                : "Delete files, enlarge the disk, or let the agent remove unused images with --manage-disk.";
    }
}
