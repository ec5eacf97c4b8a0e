package io.moorage.agent.daemon.http;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What somebody may see and do at this agent's port, as its masters say.
 *
 * @param frameworks whose tasks they may see; absent for all
 * @param sandboxes of whose tasks they may read the files; absent for all
 * @param roles whose reservations and volumes they may see; absent for all
 * @param rights the paths that lists speak of, {@code log} and {@code log-level}; absent for all
 */
record Access(
        Optional<Set<String>> frameworks,
        Optional<Set<String>> sandboxes,
        Optional<Set<String>> roles,
        Optional<Set<String>> rights) {
    /** Where nobody is asked who they are. */
    static final Access ALL = new Access(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final String KEY = "access";

    /** From what a master answers. */
    static Access read(JsonObject json) {
        return new Access(
                texts(json, "frameworks"),
                texts(json, "sandboxes"),
                texts(json, "roles"),
                Optional.of(texts(json, "rights").orElse(Set.of())));
    }

    private static Optional<Set<String>> texts(JsonObject json, String name) {
        return Optional.<JsonArray>ofNullable(json.getJsonArray(name))
                .map(array -> array.stream().map(String::valueOf).collect(Collectors.toUnmodifiableSet()));
    }

    /** That of whoever sent the request; there is none before the gate. */
    static Access of(RoutingContext context) {
        return context.get(KEY) instanceof Access access ? access : new Access(none(), none(), none(), none());
    }

    private static Optional<Set<String>> none() {
        return Optional.of(Set.of());
    }

    void remember(RoutingContext context) {
        context.put(KEY, this);
    }

    boolean seesAll() {
        return frameworks.isEmpty();
    }

    boolean sees(FrameworkId id) {
        return frameworks.isEmpty() || frameworks.get().contains(id.value());
    }

    /** Whether they may read the files of its tasks. */
    boolean reads(FrameworkId id) {
        return sandboxes.isEmpty() || sandboxes.get().contains(id.value());
    }

    /** Returns the resources without those reserved to a hidden role, as the master shows them. */
    Resources visible(Resources resources) {
        return roles.map(shown -> resources.filter(kind -> kind.reservations().stream()
                        .allMatch(owner -> shown.contains(owner.role().value()))))
                .orElse(resources);
    }

    /** The flags name static reservations. */
    boolean seesFlags() {
        return seesAll() || may("/flags");
    }

    boolean may(String right) {
        return rights.isEmpty() || rights.get().contains(right);
    }
}
