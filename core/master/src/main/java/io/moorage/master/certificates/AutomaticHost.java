package io.moorage.master.certificates;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import java.util.List;

/** A host name that needs an automatic certificate, with the apps whose routes have it, in the order of their IDs. */
record AutomaticHost(String name, List<Claim> claims) {
    record Claim(String app, String kind, Role role) {}

    Role role() {
        return claims.getFirst().role();
    }

    SecretId secret() {
        return AcmeSecrets.id(role(), name);
    }
}
