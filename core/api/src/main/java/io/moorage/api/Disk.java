package io.moorage.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The source of a {@code disk} resource and the persistent volume on it, if any.
 *
 * @param persistence the identity of the persistent volume; present together with {@code volume}
 * @param volume the volume's mount point in the task
 * @param source the backing disk, or empty for the disk of the agent's work directory (ROOT)
 */
@Experimental
public record Disk(Optional<Persistence> persistence, Optional<Volume> volume, Optional<Source> source) {
    /**
     * The identity of a persistent volume.
     *
     * @param id a valid file name, unique per agent and role
     * @param principal the principal that created the volume
     */
    public record Persistence(String id, Optional<String> principal) {}

    /** The mount point of a volume in a task. A relative path is resolved against the sandbox. */
    public record Volume(String containerPath, Mode mode) {
        /** The access mode: read-write or read-only, as in Mesos. */
        public enum Mode {
            RW,
            RO
        }
    }

    /**
     * A disk other than the one that holds the agent's work directory.
     *
     * @param root the root of the file system, for PATH and MOUNT disks
     * @param id the disk's ID in the vendor's storage system
     * @param metadata additional properties, sorted by key
     */
    public record Source(
            Type type,
            Optional<String> root,
            Optional<String> vendor,
            Optional<String> id,
            Optional<String> profile,
            SortedMap<String, String> metadata) {
        /**
         * The type of a disk. PATH disks can be divided, MOUNT and BLOCK disks are allocated whole, and RAW disks have
         * no file system yet.
         */
        public enum Type {
            PATH,
            MOUNT,
            BLOCK,
            RAW
        }

        public Source {
            metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
        }

        public static Source of(Type type, String root) {
            return new Source(
                    type, Optional.of(root), Optional.empty(), Optional.empty(), Optional.empty(), new TreeMap<>());
        }

        /** Returns whether part of the disk can be allocated separately, as on a shared file system. */
        public boolean divisible() {
            return type == Type.PATH || (type == Type.RAW && id.isEmpty());
        }

        @Override
        public String toString() {
            return root.or(() -> id).map(name -> type + ":" + name).orElse(type.toString());
        }
    }

    public static Disk of(Source source) {
        return new Disk(Optional.empty(), Optional.empty(), Optional.of(source));
    }

    /** Returns a copy with the given persistent volume. */
    public Disk with(Persistence name, Volume mounted) {
        return new Disk(Optional.of(name), Optional.of(mounted), source);
    }

    /** Returns the underlying disk, or empty if that is the disk of the work directory. */
    public Optional<Disk> withoutVolume() {
        return source.map(Disk::of);
    }

    /** Returns the Mesos text form, such as {@code [MOUNT:/mnt/a,data:path]}. */
    @Override
    public String toString() {
        var text = new StringBuilder("[");
        source.ifPresent(text::append);
        persistence.ifPresent(name -> text.append(text.length() > 1 ? "," : "").append(name.id()));
        volume.ifPresent(mounted -> text.append(':').append(mounted.containerPath()));
        return text.append(']').toString();
    }
}
