package io.moorage.master.identity;

import io.moorage.api.Role;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** Lists of Mesos about what Moorage does not have, or has in another way. */
    private static final Set<String> WITHOUT_MEANING = Set.of(
            "register_agents",
            "view_executors",
            "view_containers",
            "view_resource_providers",
            "view_standalone_containers",
            "prune_images",
            "mark_resource_providers_gone",
            "modify_resource_provider_configs",
            "attach_containers_input",
            "attach_containers_output");

    private static final List<String> WITHOUT_MEANING_BY_ENDING =
            List.of("_disks", "_containers", "_sessions", "_as_user", "_with_user", "_user");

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
        try {
            var file = new JsonObject(json);
            var known = new EnumMap<Action, List<Rule>>(Action.class);
            for (var action : Action.values()) {
                for (var key : action.keys()) {
                    rules(file, key, action)
                            .forEach(rule -> known.computeIfAbsent(action, any -> new ArrayList<>())
                                    .add(rule));
                    file.remove(key);
                }
            }
            if (!(file.getValue("permissive", true) instanceof Boolean permissive)) {
                throw new IllegalArgumentException("The ACL field 'permissive' must be true or false.");
            }
            file.remove("permissive");
            file.fieldNames().stream()
                    .filter(key -> !WITHOUT_MEANING.contains(key)
                            && WITHOUT_MEANING_BY_ENDING.stream().noneMatch(key::endsWith))
                    .findFirst()
                    .ifPresent(unknown -> {
                        throw new IllegalArgumentException(
                                "The ACLs contain rules for unknown action '%s'. Check the spelling: these rules would have no effect."
                                        .formatted(unknown));
                    });
            return new Acls(permissive, known, Set.of(), true);
        } catch (DecodeException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "The ACLs must be a JSON object that maps actions to lists of rules.", e);
        }
    }

    private static List<Rule> rules(JsonObject file, String key, Action action) {
        return file.getJsonArray(key, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .map(rule -> new Rule(entity(rule, key, "principals"), entity(rule, key, action.objects())))
                .toList();
    }

    private static Entity entity(JsonObject rule, String key, String field) {
        var said = rule.getJsonObject(field);
        if (said == null) {
            throw new IllegalArgumentException(
                    "A rule for '%s' is missing '%s'. Specify {\"type\": \"ANY\"}, {\"type\": \"NONE\"} or {\"values\": [...]}."
                            .formatted(key, field));
        }
        var type = said.getString("type", "SOME");
        if (Set.of("SOME", "ANY", "NONE").contains(type)) {
            return new Entity(
                    Entity.Type.valueOf(type),
                    said.getJsonArray("values", new JsonArray()).stream()
                            .map(String.class::cast)
                            .collect(Collectors.toUnmodifiableSet()));
        }
        throw new IllegalArgumentException("'%s' in a rule for '%s' has unknown type '%s'; expected SOME, ANY or NONE."
                .formatted(field, key, type));
    }
}
