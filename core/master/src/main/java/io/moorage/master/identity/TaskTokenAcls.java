package io.moorage.master.identity;

import io.moorage.api.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares what the ACLs allow a submitter with what they would allow the tokens of its tasks. */
record TaskTokenAcls(Acls acls, Caller submitter) {
    /** A token with roles has none of these rights, whatever the ACLs say. */
    private static final Set<Action> NEVER_ALLOWED = Set.of(
            Action.MANAGE_TOKEN,
            Action.MANAGE_PLUGIN,
            Action.VIEW_FLAGS,
            Action.ACCESS_MESOS_LOG,
            Action.SET_LOG_LEVEL);

    /** Every request to a plugin needs the result, whose cost is quadratic in the number of rules. Thread-safe. */
    static final class Cache {
        private static final int CALLERS_MAX = 4_096;

        private final Map<Map.Entry<Optional<String>, List<Role>>, Boolean> results = new HashMap<>();
        private Acls known = Acls.NONE;

        synchronized boolean exceed(Acls acls, Caller caller) {
            if (!acls.equals(known) || results.size() >= CALLERS_MAX) {
                results.clear();
            }
            known = acls;
            return results.computeIfAbsent(
                    Map.entry(caller.principal(), caller.roles()),
                    key -> new TaskTokenAcls(acls, caller).exceedSubmitter());
        }
    }

    private boolean exceedSubmitter() {
        return acls.rules().entrySet().stream()
                .filter(entry -> !NEVER_ALLOWED.contains(entry.getKey()))
                .anyMatch(entry -> principals(entry.getValue())
                        .anyMatch(task -> objects(entry.getValue())
                                .anyMatch(object -> exceeds(entry.getKey(), Optional.of(task), object))));
    }

    private boolean exceeds(Action action, Optional<String> task, Optional<String> object) {
        // Some rights need an explicit rule, so the comparison is repeated without the default.
        boolean explicit = action == Action.UPDATE_QUOTA
                || action == Action.UPDATE_WEIGHT
                || action == Action.READ_CERTIFICATE_KEY;
        return Stream.of(acls, new Acls(acls.permissive() && !explicit, acls.rules(), acls.roles(), acls.root()))
                .anyMatch(rules ->
                        rules.allow(action, task, object) && !rules.allow(action, submitter.principal(), object));
    }

    /** Returns the principals of the submitter's roles, and those below them that a rule names. */
    private Stream<String> principals(List<Acls.Rule> rules) {
        var own = submitter.roles().stream()
                .map(role -> TokenHoldingTask.PREFIX + role.value())
                .toList();
        // Each prefix also stands for the roles that no rule names.
        var prefixes = own.isEmpty()
                ? List.of(TokenHoldingTask.PREFIX)
                : own.stream().map(name -> name + "/").toList();
        var named = rules.stream()
                .flatMap(rule -> rule.principals().values().stream())
                .filter(name -> prefixes.stream().anyMatch(name::startsWith));
        return Stream.concat(Stream.concat(own.stream(), prefixes.stream()), named)
                .distinct();
    }

    /** The empty object stands for those that no rule names. */
    private static Stream<Optional<String>> objects(List<Acls.Rule> rules) {
        return Stream.concat(
                Stream.of(Optional.<String>empty()),
                rules.stream()
                        .flatMap(rule -> rule.objects().values().stream())
                        .distinct()
                        .map(Optional::of));
    }
}
