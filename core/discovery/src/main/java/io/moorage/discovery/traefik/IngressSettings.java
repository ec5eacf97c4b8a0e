package io.moorage.discovery.traefik;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The settings of an ingress.
 *
 * @param program the path or name of Traefik
 * @param environment Traefik's environment, with the operator's {@code TRAEFIK_*} settings
 * @param servicePorts the ports to open on the host of {@code http}
 * @param groups the groups to serve; empty for all services
 * @param drain the longest time for which the ingress delays the stop of an instance, or its own
 * @param publicHttpPort the port in URLs, which differs from that of {@code http} behind a port mapping
 * @param publicHttpsPort the port in URLs and redirects
 */
public record IngressSettings(
        String program,
        Map<String, String> environment,
        InetSocketAddress http,
        InetSocketAddress https,
        Set<Integer> servicePorts,
        Set<String> groups,
        Duration drain,
        int publicHttpPort,
        int publicHttpsPort) {

    /** Returns whether the operator has configured the certificate resolver {@code acme}. */
    boolean hasAcme() {
        return environment.keySet().stream().anyMatch(name -> name.startsWith("TRAEFIK_CERTIFICATESRESOLVERS_ACME_"));
    }

    /** Returns whether Traefik would take all ACME challenges on the HTTP port for its own orders. */
    boolean takesChallenges() {
        return !"true".equals(environment.get("TRAEFIK_ENTRYPOINTS_WEB_ALLOWACMEBYPASS"))
                && environment.entrySet().stream()
                        .anyMatch(
                                one -> one.getKey().matches("TRAEFIK_CERTIFICATESRESOLVERS_.+_HTTPCHALLENGE_ENTRYPOINT")
                                        && one.getValue().equals(TraefikProcess.HTTP));
    }

    static String authority(String host, int port) {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }
}
