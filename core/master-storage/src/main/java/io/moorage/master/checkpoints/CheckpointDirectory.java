package io.moorage.master.checkpoints;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.store.ObjectKeys;
import io.moorage.master.bundles.BundleStore;

/** The flat directory of one workload. The role is part of its key, so no role can name another's directory. */
record CheckpointDirectory(Role role, String id) {
    static final String AREA = "checkpoints";

    /** Has one object for each directory, because a store cannot list directories. */
    static final String MARKERS = BundleStore.ENGINES;

    /** With the digest of the role and the suffix of encryption, it must fit into one name of a key. */
    private static final int ID_LENGTH_MAX = 120;

    CheckpointDirectory {
        if (id.length() > ID_LENGTH_MAX || !id.matches("[0-9a-f]{16,64}|[a-z0-9][a-z0-9-]*\\.[\\w.-]+")) {
            throw new IllegalArgumentException(
                    "A directory's name is KIND.ID with a dot for each slash, in at most %d characters. An engine's has 16 to 64 hexadecimal digits in lower case."
                            .formatted(ID_LENGTH_MAX));
        }
        // A workload of the default role has tasks in 'stateful' if they have volumes.
        role = id.contains(".") && role.value().equals("stateful") ? Role.DEFAULT : role;
    }

    /** Returns whether it has a workload's name, and so stays until somebody deletes it. An engine's is deleted with the engine. */
    boolean isNamed() {
        return id.contains(".");
    }

    String markerKey() {
        return MARKERS + "/" + name();
    }

    String key() {
        return BundleStore.ENGINE_FILES + "/" + name();
    }

    String key(String file) {
        if (file.contains("/") || !ObjectKeys.isValid(file)) {
            throw new IllegalArgumentException(
                    "A file's name has 1 to 200 letters, digits, dots, hyphens and underscores, and does not start with a dot.");
        }
        return key() + "/" + file;
    }

    /** Returns the top-level role, whose child roles share its quota. */
    String tenant() {
        return role.value().split("/", 2)[0];
    }

    private String name() {
        return id + "-" + BundleManifest.digest(role.value().getBytes(UTF_8));
    }
}
