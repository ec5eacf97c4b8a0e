package io.moorage.engine.change;

import io.moorage.api.Role;
import io.moorage.api.SecretRules;

/** The identity of a secret. A leading slash in the name, which is common in Marathon apps, is ignored. */
public record SecretId(Role role, String name) {
    public SecretId {
        SecretRules.nameProblem(name).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        name = name.startsWith("/") ? name.substring(1) : name;
    }

    @Override
    public String toString() {
        return "secret '%s' of role '%s'".formatted(name, role.value());
    }
}
