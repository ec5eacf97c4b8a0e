package io.moorage.master.identity;

import io.moorage.api.Role;
import io.moorage.api.tenancy.UserAcl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Mesos' access control lists: for each action rules of whom and what, of which the first that matches decides; where none does,
 * {@code permissive} does. Immutable.
 *
 * @param rules of an action in the order in which they were written
 * @param roles the only ones in which anybody's frameworks may be, beside {@code *}, whatever the rules say; if empty, any
 * @param root whether the rules decide who runs tasks as root; else nobody does
 */
public record Acls(boolean permissive, Map<Action, List<Rule>> rules, Set<Role> roles, boolean root) {
    /** Everybody may do everything. */
    public static final Acls NONE = new Acls(true, Map.of(), Set.of(), true);

    private static final String BELOW = "/%";

    public Acls {
        rules = Map.copyOf(rules);
        roles = Set.copyOf(roles);
    }

    /** The same, with frameworks in these roles alone. */
    public Acls onlyIn(Set<Role> whitelist) {
        return new Acls(permissive, rules, whitelist, root);
    }

    /** The same, with no task that runs as root unless that is so. */
    public Acls submittingRoot(boolean allowed) {
        return new Acls(permissive, rules, roles, allowed);
    }

    /** Some, anybody or nobody. Of a role, {@code eng/%} is all that is below it. */
    record Entity(Type type, Set<String> values) {
        enum Type {
            SOME,
            ANY,
            NONE
        }

        /** Whether a rule is about it; one that names nothing is everything at once, which a rule for some does not cover. */
        boolean matches(Optional<String> asked) {
            return type != Type.SOME || (asked.isPresent() && names(asked.get()));
        }

        boolean allows(Optional<String> asked) {
            return switch (type) {
                case ANY -> true;
                case NONE -> false;
                case SOME -> asked.isPresent() && names(asked.get());
            };
        }

        private boolean names(String asked) {
            return values.contains(asked)
                    || values.stream()
                            .anyMatch(value ->
                                    value.endsWith(BELOW) && asked.startsWith(value.substring(0, value.length() - 1)));
        }
    }

    /** Whom it lets do it to what. */
    record Rule(Entity principals, Entity objects) {}

    /**
     * Whether somebody may.
     *
     * @param principal absent for one who was not asked who they are
     * @param object what it is done to; absent if that has no name
     */
    public boolean allow(Action action, Optional<String> principal, Optional<String> object) {
        if (isForbidden(action, object)) {
            return false;
        }
        for (var rule : rules.getOrDefault(action, List.of())) {
            if (rule.principals().matches(principal) && rule.objects().matches(object)) {
                return rule.principals().allows(principal) && rule.objects().allows(object);
            }
        }
        return permissive;
    }

    /** Returns whether a rule allows the action; {@code permissive} does not count. */
    boolean grants(Action action, Optional<String> principal, Role role) {
        return new Acls(false, rules, roles, root).allow(action, principal, Optional.of(role.value()));
    }

    /** To everybody, whatever the rules say. */
    private boolean isForbidden(Action action, Optional<String> object) {
        return switch (action) {
            case REGISTER_FRAMEWORK -> object.filter(this::isUnlisted).isPresent();
            case RUN_TASK -> !root && object.equals(Optional.of("root"));
            default -> false;
        };
    }

    private boolean isUnlisted(String role) {
        return !roles.isEmpty()
                && !role.equals(Role.DEFAULT.value())
                && roles.stream().noneMatch(listed -> listed.value().equals(role));
    }

    /** Whether somebody may, whatever it is done to. */
    boolean allowAll(Action action, Optional<String> principal) {
        for (var rule : rules.getOrDefault(action, List.of())) {
            if (rule.principals().matches(principal)) {
                boolean allowed =
                        rule.principals().allows(principal) && rule.objects().type() != Entity.Type.NONE;
                if (!allowed || rule.objects().type() == Entity.Type.ANY) {
                    return allowed;
                }
            }
        }
        return permissive;
    }

    /** @throws IllegalArgumentException with a sentence if it is none */
    public static Acls parse(String json) {
        return AclReader.read(json);
    }

    /** Returns whether both have the same rules for a principal. */
    boolean sameFor(Optional<String> principal, Acls other) {
        return permissive == other.permissive
                && Stream.of(Action.values())
                        .allMatch(action -> rulesFor(action, principal).equals(other.rulesFor(action, principal)));
    }

    private List<Map.Entry<Boolean, Entity>> rulesFor(Action action, Optional<String> principal) {
        return rules.getOrDefault(action, List.of()).stream()
                .filter(rule -> rule.principals().matches(principal))
                .map(rule -> Map.entry(rule.principals().allows(principal), rule.objects()))
                .toList();
    }

    /** Returns the decisions of {@code run_tasks} for one caller, in a form that plugins can apply. */
    UserAcl users(Caller caller, boolean taskTokensDenied) {
        if (caller.owner()) {
            return new UserAcl(root, Map.of(), true, false);
        }
        var named = rules.getOrDefault(Action.RUN_TASK, List.of()).stream()
                .flatMap(rule -> rule.objects().values().stream())
                .distinct()
                .collect(Collectors.toMap(
                        user -> user, user -> allow(Action.RUN_TASK, caller.principal(), Optional.of(user))));
        return new UserAcl(root, named, allow(Action.RUN_TASK, caller.principal(), Optional.empty()), taskTokensDenied);
    }
}
