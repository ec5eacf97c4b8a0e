package io.moorage.service.model;

import java.util.List;
import java.util.Optional;

/**
 * The settings of the proxies that apply to all ports of a service.
 *
 * @param exclusive whether a route that another service has is an error. Otherwise, the services of a blue-green deployment can share one.
 * @param automaticCertificates whether masters with an ACME service order certificates for the host names
 * @param canaryPercent the canaries' share of the requests
 * @param pathProblem why the routes have no paths, although the definition has some
 * @param error why the definition is rejected if it is submitted; a stored one keeps running
 * @param warnings about the labels that have no effect
 */
public record Routing(
        boolean exclusive,
        boolean automaticCertificates,
        Optional<Integer> canaryPercent,
        Optional<String> pathProblem,
        Optional<String> error,
        List<String> warnings) {

    public static final Routing DEFAULT =
            new Routing(false, true, Optional.empty(), Optional.empty(), Optional.empty(), List.of());

    public Routing {
        warnings = List.copyOf(warnings);
    }
}
