package io.moorage.api;

import java.util.regex.Pattern;

/**
 * The content of a mount that exists only as long as its container. It gives no access to the host, so it needs no grant.
 *
 * @param detail for {@link Type#UPLOAD}, the one file of the bundle to mount; for {@link Type#MEMORY}, the options of the tmpfs;
 *     otherwise empty
 */
@Experimental
public record TemporaryMount(Type type, String detail) {
    private static final Pattern FILE = Pattern.compile("|(?!\\.\\.?$)[^/\\x00]{1,255}");

    /** Leaves out the options that allow devices or setuid programs, or that make another kind of mount. */
    private static final String OPTION =
            "(size|nr_inodes)=\\d{1,19}[kKmMgG%]?|mode=[0-7]{1,5}|[ug]id=\\d{1,10}|r[ow]|(no)?exec|nosuid|nodev|(no|rel|strict|nodir)atime";

    private static final Pattern OPTIONS = Pattern.compile("|(?:" + OPTION + ")(?:,(?:" + OPTION + ")){0,15}");

    /** What the mount starts with. */
    @Experimental
    public enum Type {
        /** A bundle, which the task fetches into the directory of its sandbox that the volume's host path names. */
        UPLOAD,
        /** The image's files at that path, as in an anonymous volume of Docker. */
        IMAGE,
        /** Nothing, on disk. */
        EMPTY,
        /** Nothing, in memory. */
        MEMORY
    }

    public TemporaryMount {
        if (type == Type.MEMORY && !OPTIONS.matcher(detail).matches()) {
            throw new IllegalArgumentException(
                    "Must be options of a tmpfs, separated by commas: size, nr_inodes, mode, uid, gid, exec, noexec or noatime.");
        } else if (type != Type.MEMORY
                && !(type == Type.UPLOAD ? FILE.matcher(detail).matches() : detail.isEmpty())) {
            throw new IllegalArgumentException("Must be the name of a file, without a directory.");
        }
    }
}
