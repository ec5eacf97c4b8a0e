package io.moorage.zookeeper;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Moorage master as its node describes it. The node is a Mesos {@code MasterInfo} in JSON. Strict parsers reject other
 * fields, so the cluster, the term and the scheme are in its {@code id}.
 */
public final class PublishedMaster {
    // The driver has no JSON library, and only nodes that a Moorage master wrote need to match.
    private static final Pattern ID = field("id", "\"moorage-([\\w.-]{1,255})-(\\d{1,18})-(https?)\"");
    private static final Pattern HOST = field("hostname", "\"([\\w.-]{1,255}|\\[?[\\p{XDigit}:.]{2,45}]?)\"");
    private static final Pattern PORT = field("port", "([1-9]\\d{0,4})\\b");
    private static final int PORT_MAX = 65_535;

    private final String cluster;
    private final long term;
    private final boolean tls;
    private final String authority;

    private PublishedMaster(String cluster, long term, boolean tls, String authority) {
        this.cluster = cluster;
        this.term = term;
        this.tls = tls;
        this.authority = authority;
    }

    /** Returns the value for {@code MasterInfo.id}. */
    public static String id(String cluster, long term, boolean tls) {
        return "moorage-" + cluster + "-" + term + (tls ? "-https" : "-http");
    }

    /** Returns nothing for the node of a Mesos master, or for any other content. */
    static Optional<PublishedMaster> parse(String json) {
        Matcher id = ID.matcher(json);
        Matcher host = HOST.matcher(json);
        Matcher port = PORT.matcher(json);
        if (!id.find() || !host.find() || !port.find() || Integer.parseInt(port.group(1)) > PORT_MAX) {
            return Optional.empty();
        }
        String name = host.group(1).replaceAll("[\\[\\]]", "");
        return Optional.of(new PublishedMaster(
                id.group(1),
                Long.parseLong(id.group(2)),
                id.group(3).equals("https"),
                (name.contains(":") ? "[" + name + "]" : name) + ":" + port.group(1)));
    }

    private static Pattern field(String name, String value) {
        return Pattern.compile("\"" + name + "\"\\s*:\\s*" + value);
    }

    /** Returns {@code HOST:PORT}. */
    public String authority() {
        return authority;
    }

    /** Whether the node claims TLS. Anyone who can write to ZooKeeper can claim otherwise, so false must not turn TLS off. */
    public boolean tls() {
        return tls;
    }

    String cluster() {
        return cluster;
    }

    long term() {
        return term;
    }

    @Override
    public String toString() {
        return (tls ? "https://" : "http://") + authority + " (term " + term + ")";
    }
}
