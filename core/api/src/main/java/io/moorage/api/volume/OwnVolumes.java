package io.moorage.api.volume;

import io.moorage.api.Internal;
import io.moorage.api.VolumeSettings;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The names of the volumes that a workload declares without a name. For {@code shop/db}, the path {@code data} gives
 * {@code shop.db--data}, and {@code /var/lib/db} gives {@code shop.db__var_lib_db}. An ID or path that is long, or that could not be
 * told from another in this spelling, is shortened and gets a hash. Users' files lead to their data through these names, so the
 * rules must never change.
 *
 * @param workload the ID, without a leading slash
 */
@Internal
public record OwnVolumes(String workload) {
    private static final String RELATIVE = "--";
    private static final String ABSOLUTE = "__";
    private static final int STEM_LENGTH_MAX = 32;
    private static final int HASH_LENGTH = 12;

    // Each half of a name has at most 48 characters, which leaves room for an instance's index.
    private static final Pattern PLAIN_ID = Pattern.compile("(?=.{1,48}$)[a-z0-9]+([/-][a-z0-9]+)*");
    private static final Pattern PLAIN_RELATIVE = Pattern.compile("(?!.*\\.\\.)[A-Za-z0-9_.-]{1,46}");
    private static final Pattern PLAIN_ABSOLUTE = Pattern.compile("(?=.{1,47}$)(/[A-Za-z0-9.-]+)+");

    private static final Pattern OF_INSTANCE = Pattern.compile(".+(--|__).+-[0-9]+");

    public OwnVolumes {
        workload = workload.replaceFirst("^/", "");
    }

    /**
     * Returns the disk that any named volume takes on an agent. One with a name of this form reserves nothing for snapshots, because its
     * user has asked only for its size. Its snapshots use the free disk, and fail with an event if that is too little.
     */
    public static long diskMib(String name, long sizeMib, VolumeSettings settings, boolean clones) {
        return OF_INSTANCE.matcher(name).matches() ? sizeMib : settings.diskMib(sizeMib, clones);
    }

    /** Returns the name, without an instance's index, for a path or for the name under which containers share a directory. */
    public String name(String path) {
        if (PLAIN_ABSOLUTE.matcher(path).matches()) {
            return prefix() + ABSOLUTE + path.substring(1).replace('/', '_');
        }
        return prefix()
                + RELATIVE
                + (PLAIN_RELATIVE.matcher(path).matches()
                        ? path
                        : stem(path.substring(path.lastIndexOf('/') + 1)) + ".." + hash(path));
    }

    /** Returns whether a name, with or without an index, is one of this workload's. */
    public boolean includes(String name) {
        return name.startsWith(prefix() + RELATIVE) || name.startsWith(prefix() + ABSOLUTE);
    }

    /** Returns the relative path that gives this name, unless the name has only its hash. */
    public Optional<String> relativePath(String name) {
        return Optional.of(name)
                .filter(this::includes)
                .map(own -> own.substring((prefix() + RELATIVE).length()))
                .filter(path -> name(path).equals(name));
    }

    private String prefix() {
        return PLAIN_ID.matcher(workload).matches()
                ? workload.replace('/', '.')
                : stem(workload) + "_" + hash(workload);
    }

    private static String stem(String text) {
        var stem = text.replaceAll("[^A-Za-z0-9]+", ".");
        return stem.substring(0, Math.min(stem.length(), STEM_LENGTH_MAX));
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, HASH_LENGTH);
    }
}
