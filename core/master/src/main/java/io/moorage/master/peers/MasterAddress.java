package io.moorage.master.peers;

import io.moorage.registry.RegistryConfig.Member;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;

/** The HTTP address at which other masters, agents and clients reach a master. */
public record MasterAddress(String host, int port) {
    private static final int REGISTRY_PORT_OFFSET = 2;
    private static final int PORT_MAX = 65_535 - REGISTRY_PORT_OFFSET;

    /** Parses {@code HOST:PORT}, or throws IllegalArgumentException. */
    public static MasterAddress parse(String text) {
        var parsed = text.matches("[\\w.:\\[\\]-]{1,255}:\\d{1,5}") ? HostAndPort.parseAuthority(text, -1) : null;
        if (parsed == null || parsed.host().isEmpty() || parsed.port() < 1 || parsed.port() > PORT_MAX) {
            throw new IllegalArgumentException(
                    "'%s' is not a master address. Use HOST:PORT with a port from 1 to %d.".formatted(text, PORT_MAX));
        }
        return new MasterAddress(parsed.host(), parsed.port());
    }

    public static MasterAddress of(Member member) {
        return new MasterAddress(member.host(), member.port() - REGISTRY_PORT_OFFSET);
    }

    /** This master in the registry. The name has no colons because it is used in JMX names. */
    public Member member() {
        return new Member(toString().replace(':', '_'), host, port + REGISTRY_PORT_OFFSET);
    }

    public RequestOptions request(String path) {
        return new RequestOptions().setHost(host).setPort(port).setURI(path);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
