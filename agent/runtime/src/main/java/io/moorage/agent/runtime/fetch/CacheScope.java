package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.HostGrants;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks that share cached files. Roles share none even if they have the same user.
 *
 * @param owner the role, or the framework if the master named no role
 * @param users the user that fetches, and the users that the task names; an empty name is the agent's user
 */
record CacheScope(String owner, List<String> users) {
    static CacheScope of(ContainerConfig container, Optional<Role> role, Optional<HostUser> fetching) {
        var task = container.task();
        var users = new ArrayList<>(List.of(
                fetching.map(HostUser::name).orElse(""), task.command().user().orElse("")));
        task.container().stream()
                .flatMap(info -> info.parameters().stream())
                .filter(parameter -> parameter.key().equals("user"))
                .forEach(parameter -> users.add(parameter.value()));
        return new CacheScope(
                role.map(known -> "role " + known.value())
                        .orElse("framework " + container.frameworkId().value()),
                List.copyOf(users));
    }

    /** Returns the name of a URI's file in the cache. The lengths keep different scopes from having the same text. */
    String nameOf(String uri) {
        return BundleManifest.digest(Stream.concat(Stream.of(owner, uri), users.stream())
                .map(part -> part.length() + ":" + part)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the scope of the tasks that may download from the same local addresses. */
    CacheScope limitedTo(Optional<HostGrants> grants) {
        return new CacheScope(
                owner + grants.map(given -> " " + given.localUrls()).orElse(""), users);
    }
}
