package io.moorage.master.lists;

import io.moorage.engine.notice.Subject;
import io.moorage.master.peers.MasterAddress;
import io.moorage.protocol.api.PeerApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The masters' full disks, and alerts that cannot be delivered. */
public record MasterProblems(
        Supplier<Map<MasterAddress, PeerApi.PeerDisk>> disks, Supplier<Optional<String>> alertError) {
    private static final long GIB = 1L << 30;

    List<Problem> find(boolean operator) {
        var problems = new ArrayList<Problem>();
        disks.get().forEach((master, disk) -> {
            if (isBelow(disk, 0.10, 5 * GIB, 50_000)) {
                var inodes = disk.inodes() == 0 ? "" : " and %d inodes".formatted(disk.freeInodes());
                problems.add(new Problem(
                                isBelow(disk, 0.05, GIB, 1_000),
                                "master",
                                new Subject(Subject.Type.MASTER, master.toString()),
                                "The disk of master %s is nearly full".formatted(master),
                                "Its data directory has %d MiB%s left. A master exits when its disk is full. Free some space."
                                        .formatted(disk.freeBytes() >> 20, inodes))
                        .alertedAs("disk"));
            }
        });
        alertError
                .get()
                .filter(error -> operator)
                .ifPresent(error -> problems.add(new Problem(
                                false,
                                "notification",
                                Subject.CLUSTER,
                                "Alerts are not delivered",
                                error + " Check the receiver, and run 'moor alerts test'.")
                        .notAlerted()));
        return problems;
    }

    /** A share alone would report large disks too early, and an amount alone would always report small ones. */
    private static boolean isBelow(PeerApi.PeerDisk disk, double share, long bytes, long inodes) {
        return disk.freeBytes() < Math.min((long) (share * disk.bytes()), bytes)
                || disk.freeInodes() < Math.min((long) (share * disk.inodes()), inodes);
    }
}
