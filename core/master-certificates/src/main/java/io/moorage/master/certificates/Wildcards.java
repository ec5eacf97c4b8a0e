package io.moorage.master.certificates;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides between a host name's own certificate and the wildcard that covers it. A host name keeps the certificate that it
 * has until the other is valid, so adding or removing a wildcard interrupts no route.
 *
 * @param names those of the setting, each {@code *.DOMAIN}
 * @param valid whether there is a valid certificate
 */
record Wildcards(List<String> names, Predicate<AutomaticHost> valid) {
    /** Returns the certificate that the leader keeps up for the host name. */
    AutomaticHost ordered(AutomaticHost host) {
        var wildcard = host.wildcard();
        return names.contains(wildcard.name()) && (valid.test(wildcard) || !valid.test(host)) ? wildcard : host;
    }

    /** Returns the certificate that ingresses get for the host name. */
    AutomaticHost served(AutomaticHost host) {
        var ordered = ordered(host);
        return !valid.test(ordered) && valid.test(host.wildcard()) ? host.wildcard() : ordered;
    }

    /** Returns all certificates to keep up. A wildcard is among them before it has a route. */
    List<AutomaticHost> wanted(List<AutomaticHost> hosts) {
        return Stream.concat(
                        all().stream(),
                        hosts.stream().filter(host -> !ordered(host).isWildcard()))
                .toList();
    }

    List<AutomaticHost> all() {
        return names.stream().map(name -> new AutomaticHost(name, List.of())).toList();
    }

    /**
     * Returns whether a team's caller may hold the key that is valid for all names of the wildcard. An environment inherits
     * its team's grant, but runs a branch's code, which must not be able to pose as the others.
     */
    static boolean grantsKey(Requester caller, Role role, String wildcard) {
        return (!caller.confined()
                        || caller.roles().stream()
                                .anyMatch(own ->
                                        role.within(own) && Environment.of(own).isEmpty()))
                && Requester.of(List.of(role), caller.policy())
                        .rules(role)
                        .map(rules -> rules.allowsProxyHost(wildcard))
                        .orElse(true);
    }
}
