package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A separate copy of an application, such as {@code shop/staging}. It runs in a role of its own, so volumes, secrets and tokens
 * are separate without further rules. The name of that role identifies it, so masters and agents store nothing about it.
 */
@Experimental(since = "0.6")
public record Environment(String application, String name) {

    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?";
    private static final Pattern ID = Pattern.compile("(%1$s)/(%1$s)".formatted(LABEL));
    private static final Pattern IN_ROLE = Pattern.compile("(?:^|/)env\\.(%1$s)\\.(%1$s)(?=/|$)".formatted(LABEL));

    /** Returns the environment that an application's ID names, or empty for the application itself. */
    public static Optional<Environment> ofId(String id) {
        var match = ID.matcher(id);
        return match.matches() ? Optional.of(new Environment(match.group(1), match.group(2))) : Optional.empty();
    }

    /** Returns the environment to which a role or one of its ancestors belongs. */
    public static Optional<Environment> of(Role role) {
        return find(role).map(match -> new Environment(match.group(1), match.group(2)));
    }

    /** Returns the role above an environment's role, and any other role itself. */
    public static Role baseOf(Role role) {
        return find(role)
                .map(match -> match.start() == 0
                        ? Role.DEFAULT
                        : new Role(role.value().substring(0, match.start())))
                .orElse(role);
    }

    /** Agents ask for every pair of a service and a role, so most roles must not need the pattern. */
    private static Optional<Matcher> find(Role role) {
        return role.value().contains("env.")
                ? Optional.of(IN_ROLE.matcher(role.value())).filter(Matcher::find)
                : Optional.empty();
    }

    /** Returns the top-level role whose team owns a role or an environment. {@code stateful} counts as {@code *}. */
    public static Role teamOf(Role role) {
        return orDefault(ServiceProtection.topOf(baseOf(role)));
    }

    /**
     * Returns the role that stands for all roles whose tasks see and reach each other's services. That is their team's, or that of
     * their environment in it.
     */
    public static Role networkOf(Role role) {
        var team = teamOf(role);
        return of(role).map(environment -> environment.role(team)).orElse(team);
    }

    /** Returns whether the tasks of one role may use the other's bundles by ID, as a promotion and its rollback need. */
    public static boolean shareBundles(Role one, Role other) {
        return one.equals(other)
                || ((of(one).isPresent() || of(other).isPresent())
                        && orDefault(baseOf(one)).equals(orDefault(baseOf(other))));
    }

    /** Returns whether a volume of a role may start from a snapshot of another role's. The caller must also own both. */
    public static boolean mayCopyVolume(Role from, Role to) {
        return from.equals(to) || (of(to).isPresent() && teamOf(from).equals(teamOf(to)));
    }

    private static Role orDefault(Role role) {
        return role.value().equals("stateful") ? Role.DEFAULT : role;
    }

    /** Returns the ID of its application workload. */
    public String id() {
        return application + "/" + name;
    }

    /** Returns the role of the copies of a role's workloads: {@code red/env.shop.staging}, or {@code env.shop.staging} for a default role. */
    public Role role(Role original) {
        var base = baseOf(original);
        var own = "env.%s.%s".formatted(application, name);
        return new Role(ServiceProtection.covers(base) ? base.value() + "/" + own : own);
    }

    /** Returns whether a host name or path has this environment's name as a word. */
    public boolean isNamedIn(String text) {
        return Pattern.compile("(?<![a-z0-9])" + name + "(?![a-z0-9])")
                .matcher(text)
                .find();
    }

    /** Returns the ID of a workload's copy, such as {@code shop/web-staging}. A suffix keeps it in its team's reserved IDs. */
    public String copyId(String id) {
        return id + "-" + name;
    }

    /** Returns the ID that a copy has in the files, or empty if the ID is not that of a copy. */
    public Optional<String> originalId(String copy) {
        var suffix = "-" + name;
        return Optional.of(copy)
                .filter(id -> id.endsWith(suffix))
                .map(id -> id.substring(0, id.length() - suffix.length()));
    }

    /** Returns the names that the copy of a service can have. An operator publishes {@code /db/primary} for its workload {@code db}. */
    public List<String> copyNames(String service) {
        int slash = service.lastIndexOf('/');
        return slash <= 0
                ? List.of(copyId(service))
                : List.of(copyId(service), copyId(service.substring(0, slash)) + service.substring(slash));
    }

    /** Reverses {@link #copyNames}. */
    public Optional<String> originalName(String service) {
        int slash = Math.max(0, service.lastIndexOf('/'));
        return originalId(service)
                .or(() -> originalId(service.substring(0, slash)).map(id -> id + service.substring(slash)));
    }
}
