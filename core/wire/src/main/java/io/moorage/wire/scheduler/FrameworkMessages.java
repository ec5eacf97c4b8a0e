package io.moorage.wire.scheduler;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferTerms;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.WireException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Frameworks from Mesos' {@code FrameworkInfo} and what comes beside it when one subscribes, and back.
 */
public final class FrameworkMessages {
    /** Longer than any life; also what an infinite time comes to. */
    private static final double SECONDS_MAX = Duration.ofDays(36_500).toSeconds();

    private static final double MILLIS = 1_000;

    private FrameworkMessages() {}

    /**
     * Who the framework is.
     *
     * @param subscribe a {@code Subscribe} or an {@code UpdateFramework}
     * @throws WireException with a sentence if it cannot be one
     */
    static FrameworkInfo read(Message subscribe) throws WireException {
        try {
            var info = subscribe.message("framework_info").orElseThrow();
            var capabilities = capabilities(info);
            var roles = roles(info, capabilities.contains(FrameworkCapability.MULTI_ROLE));
            var labels = LabelMessages.read(info.message("labels"));
            DemandMessages.validate(labels);
            return new FrameworkInfo(
                            info.text("name").orElseThrow(),
                            info.text("user").orElseThrow(),
                            roles,
                            failoverTimeout(info.decimal("failover_timeout").orElse(0.0)),
                            capabilities,
                            info.text("hostname").orElse(""),
                            info.text("webui_url").orElse(""))
                    .with(terms(subscribe, info, roles, labels))
                    .ofPrincipal(info.text("principal"))
                    .with(new FrameworkProfile(info.flag("checkpoint").orElse(false), labels));
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The roles of which it wants no offers yet, some of its own. */
    static Set<Role> suppressed(Message subscribe, FrameworkInfo info) throws WireException {
        var suppressed = roles(subscribe.texts("suppressed_roles"));
        if (!info.roles().containsAll(suppressed)) {
            throw new WireException("Suppressed roles { %s } must be a subset of the framework's roles { %s }."
                    .formatted(names(suppressed), names(info.roles())));
        }
        return suppressed;
    }

    static Set<Role> roles(List<String> names) throws WireException {
        try {
            return names.stream().map(Role::new).collect(Collectors.toUnmodifiableSet());
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Duration failoverTimeout(double seconds) {
        // Mesos stores a duration as 64-bit nanoseconds.
        if (Math.abs(seconds) > Long.MAX_VALUE / 1e9) {
            throw new IllegalArgumentException("The framework failover_timeout (%s) is invalid".formatted(seconds));
        }
        return seconds(seconds);
    }

    /** Mesos takes a negative time as none. */
    static Duration seconds(double seconds) {
        return seconds > 0 ? Duration.ofMillis(Math.round(Math.min(seconds, SECONDS_MAX) * MILLIS)) : Duration.ZERO;
    }

    private static Set<FrameworkCapability> capabilities(Message info) {
        var capabilities = EnumSet.noneOf(FrameworkCapability.class);
        for (var capability : info.messages("capabilities")) {
            capability
                    .text("type")
                    .filter(type -> !type.equals("UNKNOWN"))
                    .map(FrameworkCapability::valueOf)
                    .ifPresent(capabilities::add);
        }
        return capabilities;
    }

    private static List<Role> roles(Message info, boolean several) {
        if (several && info.has("role")) {
            throw new IllegalArgumentException(
                    "'FrameworkInfo.role' must not be set when the framework is MULTI_ROLE capable");
        }
        var roles = info.texts("roles");
        if (!several && !roles.isEmpty()) {
            throw new IllegalArgumentException(
                    "'FrameworkInfo.roles' must not be set when the framework is not MULTI_ROLE capable");
        }
        var twice = roles.stream()
                .filter(role -> Collections.frequency(roles, role) > 1)
                .findFirst();
        if (twice.isPresent()) {
            throw new IllegalArgumentException(
                    "'FrameworkInfo.roles' contains '%s' more than once. Remove the duplicate.".formatted(twice.get()));
        }
        return several
                ? roles.stream().map(Role::new).toList()
                : List.of(new Role(info.text("role").orElseThrow()));
    }

    private static String names(Collection<Role> roles) {
        return roles.stream().map(Role::value).sorted().collect(Collectors.joining(", "));
    }

    private static Map<Role, OfferTerms> terms(
            Message subscribe, Message info, List<Role> roles, SortedMap<String, String> labels) throws WireException {
        var terms = new HashMap<Role, OfferTerms>();
        for (var filters : info.entries("offer_filters").entrySet()) {
            var role = new Role(filters.getKey());
            var sets = filters.getValue().message("min_allocatable_resources");
            // Mesos takes those of other roles, and nothing comes of them.
            if (roles.contains(role) && sets.isPresent()) {
                terms.put(role, OfferTerms.NONE.with(minimum(sets.get())));
            }
        }
        var constraints = subscribe.message("offer_constraints");
        if (constraints.isPresent()) {
            for (var ofRole : constraints.get().entries("role_constraints").entrySet()) {
                var role = new Role(ofRole.getKey());
                if (!roles.contains(role)) {
                    throw new IllegalArgumentException(
                            "'offer_constraints' refers to role '%s', but the framework's roles are { %s }."
                                    .formatted(role.value(), names(roles)));
                }
                terms.put(
                        role,
                        terms.getOrDefault(role, OfferTerms.NONE).with(ConstraintMessages.read(ofRole.getValue())));
            }
        }
        if (OfferLabels.any(labels)) {
            OfferLabels.terms(labels, OfferTerms.NONE); // they must be legal, whether it is in a role yet or not
            for (var role : roles) {
                terms.put(role, OfferLabels.terms(labels, terms.getOrDefault(role, OfferTerms.NONE)));
            }
        }
        return terms;
    }

    private static MinAllocatable minimum(Message minimum) {
        var sets = minimum.messages("quantities").stream()
                .map(set -> amounts(set.entries("quantities")))
                .toList();
        if (sets.size() > MinAllocatable.SETS_MAX) {
            throw new IllegalArgumentException(
                    "Invalid 'min_allocatable_resources': got %d sets of quantities (limit %d)"
                            .formatted(sets.size(), MinAllocatable.SETS_MAX));
        }
        if (sets.stream().anyMatch(Map::isEmpty)) {
            throw new IllegalArgumentException(
                    "Invalid 'min_allocatable_resources': a set of quantities is empty. Add a quantity or remove the set.");
        }
        return new MinAllocatable(sets);
    }

    private static SortedMap<String, Scalar> amounts(Map<String, Message> quantities) {
        var amounts = new TreeMap<String, Scalar>();
        quantities.forEach((name, scalar) -> {
            double amount = scalar.decimal("value").orElseThrow();
            if (!(amount >= 0)) {
                throw new IllegalArgumentException(
                        "Invalid 'min_allocatable_resources': '%s' is %s, but must not be negative"
                                .formatted(name, amount));
            }
            amounts.put(name, Scalar.of(amount));
        });
        return amounts;
    }

    /** Who a framework is, for those who ask about it. */
    public static Message write(FrameworkId id, FrameworkInfo info) {
        var message = newMessage("FrameworkInfo")
                .set("user", info.user())
                .set("name", info.name())
                .set("id", StatusMessages.id("FrameworkID", id))
                .set("failover_timeout", info.failoverTimeout().toMillis() / MILLIS)
                .set("checkpoint", info.profile().checkpoint())
                .set("hostname", some(info.hostname()))
                .set("principal", info.principal())
                .set("webui_url", some(info.webuiUrl()))
                .set(
                        "capabilities",
                        info.capabilities().stream()
                                .sorted()
                                .map(capability -> newMessage("FrameworkInfo.Capability")
                                        .set("type", capability.name())
                                        .build())
                                .toList())
                .set("labels", LabelMessages.write(info.profile().labels()))
                .set("offer_filters", filters(info));
        return info.capabilities().contains(FrameworkCapability.MULTI_ROLE)
                ? message.set("roles", info.roles().stream().map(Role::value).toList())
                        .build()
                : message.set("role", info.roles().get(0).value()).build();
    }

    private static Optional<String> some(String text) {
        return Optional.of(text).filter(given -> !given.isEmpty());
    }

    private static Map<String, Message> filters(FrameworkInfo info) {
        var filters = new LinkedHashMap<String, Message>();
        info.offerTerms()
                .forEach((role, terms) -> terms.minAllocatable()
                        .ifPresent(minimum -> filters.put(
                                role.value(),
                                newMessage("OfferFilters")
                                        .set("min_allocatable_resources", minimum(minimum))
                                        .build())));
        return filters;
    }

    private static Message minimum(MinAllocatable minimum) {
        return newMessage("OfferFilters.MinAllocatableResources")
                .set(
                        "quantities",
                        minimum.anyOf().stream()
                                .map(set -> newMessage("OfferFilters.ResourceQuantities")
                                        .set("quantities", amounts(set))
                                        .build())
                                .toList())
                .build();
    }

    public static Map<String, Message> amounts(SortedMap<String, Scalar> amounts) {
        var quantities = new LinkedHashMap<String, Message>();
        amounts.forEach((name, amount) -> quantities.put(
                name, newMessage("Value.Scalar").set("value", amount.units()).build()));
        return quantities;
    }

    /** Of which agents it wants offers, by role; empty if it takes all. */
    public static Message constraints(FrameworkInfo info) {
        var roles = new LinkedHashMap<String, Message>();
        info.offerTerms().forEach((role, terms) -> {
            if (!terms.constraints().isEmpty()) {
                roles.put(role.value(), ConstraintMessages.write(terms.constraints()));
            }
        });
        return newMessage("scheduler.OfferConstraints")
                .set("role_constraints", roles)
                .build();
    }
}
