package io.moorage.master.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.master.identity.LaunchPolicyReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Additions to the text of a launch policy. Each keeps all other rules, and returns empty if nothing needs to change. */
public final class LaunchPolicyEdits {
    private LaunchPolicyEdits() {}

    /** Lets an ingress connect to protected services. A policy that protects none stays as it is. */
    public static Optional<String> admitIngress(String text, String address) {
        return edit(text, policy -> {
            if (LaunchPolicyReader.read(text)
                    .serviceProtection()
                    .filter(protection -> !protection.ingressAddresses().contains(address))
                    .isPresent()) {
                addAll(policy, LaunchPolicyReader.PROXIES, List.of(address));
            }
        });
    }

    /** Grants host names at the proxy, and URLs for notifications, to a role. */
    public static Optional<String> grant(String text, Role role, List<String> hosts, List<String> webhooks) {
        return edit(text, policy -> {
            var rules = effectiveRules(policy, role.value());
            if (!hosts.isEmpty() && !rules.path("unrestricted").asBoolean()) {
                addAll(rules, "proxy_hosts", hosts);
                policy.withObjectProperty("roles").set(role.value(), rules);
            }
            if (!webhooks.isEmpty()) {
                addAll(policy.withObjectProperty("notify"), role.value(), webhooks);
            }
        });
    }

    /** Lets a role's images keep their users. That needs the firewall, so a policy that protects no services stays as it is. */
    public static Optional<String> allowImageUsers(String text, Role role) {
        return edit(text, policy -> {
            if (policy.path("protect_services").isObject()
                    && !LaunchPolicyReader.read(text).allowsImageUsers(role)) {
                addAll(policy, ImageUser.RULE, List.of(role.value()));
            }
        });
    }

    /**
     * Reserves ID prefixes for a role. Without any, a role that has no entry yet gets its own name.
     *
     * @throws InvalidTextException if a prefix is malformed or overlaps another role's
     */
    public static Optional<String> reserveIds(String text, Role role, List<String> prefixes) {
        var edited = edit(text, policy -> {
            if (!prefixes.isEmpty() || !policy.path("id_prefixes").has(role.value())) {
                addAll(
                        policy.withObjectProperty("id_prefixes"),
                        role.value(),
                        prefixes.isEmpty() ? List.of(idOf(role)) : prefixes);
            }
        });
        edited.ifPresent(LaunchPolicyReader::read);
        return edited;
    }

    private static String idOf(Role role) {
        return role.value().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9/.]+", "-");
    }

    /** Entries are not merged, so a new one must start as a copy of the entry that applied before. */
    private static ObjectNode effectiveRules(ObjectNode policy, String role) {
        if (policy.path("roles").path(role) instanceof ObjectNode own) {
            return own.deepCopy();
        }
        if (role.contains("/")) {
            return effectiveRules(policy, role.substring(0, role.lastIndexOf('/')));
        }
        return policy.path("default") instanceof ObjectNode rules ? rules.deepCopy() : policy.objectNode();
    }

    private static void addAll(ObjectNode parent, String key, List<String> values) {
        var list = parent.withArrayProperty(key);
        for (var value : values) {
            if (list.valueStream().noneMatch(present -> present.asText().equals(value))) {
                list.add(value);
            }
        }
    }

    private static Optional<String> edit(String text, Consumer<ObjectNode> change) {
        var before = (ObjectNode) UserJson.parseOne(text, new SourceMap());
        var after = before.deepCopy();
        change.accept(after);
        return after.equals(before) ? Optional.empty() : Optional.of(after.toPrettyString() + "\n");
    }
}
