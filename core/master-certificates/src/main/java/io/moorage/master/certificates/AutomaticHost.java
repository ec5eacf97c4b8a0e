package io.moorage.master.certificates;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import java.util.List;

/**
 * A host name that needs an automatic certificate, with the apps whose routes have it, in the order of their IDs. A
 * wildcard, {@code *.DOMAIN}, belongs to the cluster and has no apps.
 */
record AutomaticHost(String name, List<Claim> claims) {
    record Claim(String app, String kind, Role role) {}

    Role role() {
        return claims.getFirst().role();
    }

    SecretId secret() {
        return isWildcard() ? AcmeSecrets.wildcardId(name) : AcmeSecrets.id(role(), name);
    }

    boolean isWildcard() {
        return name.startsWith("*.");
    }

    /** Returns the only wildcard that can cover this name, because it stands for one label. */
    AutomaticHost wildcard() {
        return new AutomaticHost("*." + name.substring(name.indexOf('.') + 1), List.of());
    }
}
