package io.moorage.link;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.format.Compatible;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The space on an agent's disks, and what occupies it. Entries beyond {@link #ENTRIES_MAX} are dropped.
 *
 * @param managed whether the agent has {@code --manage-disk}
 * @param taskLogMaxBytes the agent's {@code --task-log-max}
 * @param fileSystems that of the agent's data, and then Docker's and containerd's if they are others
 * @param usedBytes by kind, such as {@code images} or {@code logs}; a kind that is not measured is absent
 * @param models the cache IDs of the complete models, up to {@link #MODELS_MAX}
 * @param leftData up to {@link #LEFT_DATA_MAX}
 */
public record DiskAccount(
        boolean managed,
        Optional<Long> taskLogMaxBytes,
        List<FileSystem> fileSystems,
        SortedMap<String, Long> usedBytes,

        List<String> models,

        @Compatible("Only shown to users.") List<LeftData> leftData) {
    public static final int ENTRIES_MAX = 32;
    public static final int MODELS_MAX = 256;
    public static final int LEFT_DATA_MAX = 256;

    /**
     * What a service has written outside of volumes, and no task has now.
     *
     * @param path in the container
     * @param volume Docker's volume, which is deleted at {@code until}
     * @param superseded whether another task has continued without this data
     */
    @Compatible("Only in a field that an older peer ignores.")
    public record LeftData(
            FrameworkId framework,
            Role role,
            String workload,
            String path,
            String volume,
            Instant until,
            boolean superseded) {}

    /** How short of bytes or inodes a file system is, after the agent has freed what it can. */
    public enum Status {
        OK,
        LOW,
        /** The agent cannot restore its reserve. */
        CRITICAL
    }

    /** One file system. {@code totalInodes} is 0 if it has no limit. */
    public record FileSystem(
            String name, Status status, long totalBytes, long freeBytes, long totalInodes, long freeInodes) {
        public FileSystem {
            Objects.requireNonNull(name);
            Objects.requireNonNull(status);
        }
    }

    public DiskAccount {
        leftData = leftData == null
                ? List.of()
                : leftData.stream().limit(LEFT_DATA_MAX).toList();
        models = models == null ? List.of() : List.copyOf(models.subList(0, Math.min(models.size(), MODELS_MAX)));
        taskLogMaxBytes = taskLogMaxBytes == null ? Optional.empty() : taskLogMaxBytes;
        fileSystems = List.copyOf(fileSystems.subList(0, Math.min(fileSystems.size(), ENTRIES_MAX)));
        var kinds = new TreeMap<String, Long>();
        usedBytes.entrySet().stream()
                .limit(ENTRIES_MAX)
                .forEach(kind -> kinds.put(kind.getKey(), Objects.requireNonNull(kind.getValue())));
        usedBytes = Collections.unmodifiableSortedMap(kinds);
    }
}
