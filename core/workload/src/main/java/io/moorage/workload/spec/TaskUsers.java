package io.moorage.workload.spec;

import io.moorage.api.DockerOptions;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import java.util.Map;
import java.util.Optional;

/** The choice of the user that a specification is stored with. */
@Internal
public final class TaskUsers {
    private TaskUsers() {}

    /** Returns the user of a part of a workload, such as one of its containers, given the admitted user of the whole. */
    public static Optional<String> inherit(TaskSpec part, Optional<String> whole) {
        var confined = whole.flatMap(ImageUser::parse);
        if (confined.isEmpty() || part.user().filter(TaskUsers::namesRole).isPresent()) {
            return part.user().or(() -> whole);
        }
        var name = named(part).orElse(confined.get().name());
        if (canBeConfined(part)) {
            return Optional.of(new ImageUser(name, confined.get().roleId()).text());
        }
        return name.isEmpty() ? whole.map(ImageUser::onHost) : Optional.of(name);
    }

    static Optional<String> choose(Requester caller, Role role, TaskSpec given, Optional<String> stored) {
        // The role's user stays through an update, unless the workload moves to another tenant.
        var assigned = stored.filter(TaskUsers::namesRole).map(ImageUser::onHost);
        var fallback = assigned.filter(user -> caller.isRoleUser(role, user))
                .or(() -> caller.defaultUser(role))
                .or(() -> Optional.of(role)
                        .filter(any -> assigned.isPresent() || confinesEnvironment(role, given))
                        .map(RoleUser::of));
        var roleId = fallback.flatMap(RoleUser::id);
        if (given.image().isPresent() && given.user().equals(Optional.of(ImageUser.REQUEST))) {
            // Without a default user, nothing replaces the image's.
            return fallback.map(user ->
                            roleId.or(() -> RoleUser.id(RoleUser.of(role))).orElseThrow())
                    .map(id -> new ImageUser("", id).text());
        }
        if (assigned.isPresent() && given.user().map(ImageUser::onHost).equals(assigned)) {
            return given.user()
                    .flatMap(ImageUser::parse)
                    .flatMap(user -> roleId.map(id -> new ImageUser(user.name(), id).text()))
                    .or(() -> fallback);
        }
        var name = named(given);
        if (roleId.isPresent()
                && given.options().confinement() != Confinement.NONE
                && given.image().isPresent()
                && caller.policy().allowsImageUsers(role)) {
            var confined = Optional.of(new ImageUser(name.orElse(""), roleId.get()).text());
            // A named user is never replaced: if it cannot be confined, the definition is rejected with the cause.
            if (name.isPresent()
                    ? needsConfinement(caller, role, given, name.get())
                    : Admission.violation(caller, given.withIdentity(role, confined))
                            .isEmpty()) {
                return confined;
            }
        }
        return name.isPresent() ? given.user() : fallback;
    }

    /** A definition that asks for confinement in the default role gets it in an environment too. */
    private static boolean confinesEnvironment(Role role, TaskSpec given) {
        return given.options().confined()
                && given.image().isEmpty()
                && Environment.of(role).isPresent();
    }

    /** A user that the launch policy grants runs unconfined. An operator's update keeps the confinement if it can. */
    private static boolean needsConfinement(Requester caller, Role role, TaskSpec given, String user) {
        var account = user.matches("(root|0)(:.*)?") ? "root" : user;
        return !namesRole(user)
                && caller.rules(role)
                        .map(rules -> !rules.allows("users", account)
                                && !rules.defaultUser().equals(Optional.of(account)))
                        .orElseGet(() -> canBeConfined(given));
    }

    private static boolean canBeConfined(TaskSpec spec) {
        return new TaskBuilder(spec, Map.of())
                .container()
                .filter(info -> info.hasImage()
                        && info.volumes().stream()
                                .allMatch(volume -> volume.temporary().isPresent())
                        && ImageUser.conflict(info).isEmpty())
                .isPresent();
    }

    private static boolean namesRole(String user) {
        return RoleUser.id(ImageUser.onHost(user)).isPresent();
    }

    private static Optional<String> named(TaskSpec spec) {
        return spec.user()
                .or(() -> spec.container()
                        .filter(any -> spec.image().isPresent())
                        .flatMap(container -> DockerOptions.value(container.parameters(), "user")));
    }
}
