package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import java.nio.charset.StandardCharsets;

/** The keys of one role's objects. A role's name is not a valid key, so its digest is used, and a marker holds the name. */
record BundleKeys(String roleDigest) {
    static final String MARKERS = "bundles/roles";

    static BundleKeys of(Role role) {
        return new BundleKeys(BundleManifest.digest(role.value().getBytes(StandardCharsets.UTF_8)));
    }

    String marker() {
        return MARKERS + "/" + roleDigest;
    }

    String manifests() {
        return "bundles/manifests/" + roleDigest;
    }

    String parts() {
        return "bundles/parts/" + roleDigest;
    }

    String manifest(String digest) {
        return manifests() + "/" + digest;
    }

    String part(String digest) {
        return parts() + "/" + digest;
    }

    static String lastName(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }
}
