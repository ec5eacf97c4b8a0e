package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A proxy's entry at the service framework, which kills no instance that a registered proxy uses. Not thread-safe. */
public final class Registration {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final int RETRY_POLLS = 50;
    private static final int PORT_MAX = 65_535;
    /** More keys would not fit into a request line; the proxy then holds all withdrawn instances. */
    private static final int BUSY_KEYS_MAX = 300;

    private final String id = UUID.randomUUID().toString();
    private final String path = Catalog.PATH + "/proxies/" + id;
    private final MasterApi masters;
    private ObjectNode sent = JsonNodeFactory.instance.objectNode();
    private int unregisteredPolls;

    public Registration(MasterApi masters) {
        this.masters = masters;
    }

    /** Returns what the masters need to print public URLs and ports. An HTTPS port of 0 stands for none. */
    public static ObjectNode description(
            int httpPort, int httpsPort, Collection<String> groups, IntPredicate servicePorts) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("httpPort", httpPort)
                .put("httpsPort", httpsPort)
                .put("reportsLoad", true)
                .put("reportsTraffic", true);
        groups.stream().sorted().forEach(json.putArray("groups")::add);
        var ranges = json.putArray("servicePorts");
        int first = 1;
        for (int port = 1; port <= PORT_MAX + 1; port++) {
            if (port > PORT_MAX || !servicePorts.test(port)) {
                if (first < port) {
                    ranges.addArray().add(first).add(port - 1);
                }
                first = port + 1;
            }
        }
        return json;
    }

    public void register() throws IOException {
        masters.send("PUT", path);
    }

    /**
     * Returns the query parameters with which a poll reports the withdrawn instances that are still in use.
     *
     * @param lingering those of services that follow their requests, also beyond the drain timeout
     */
    public String report(Collection<String> busy, Collection<String> lingering) {
        var late = lingering.stream().filter(key -> !busy.contains(key)).toList();
        return "&proxy=" + id + "&busy=" + keys(busy, BUSY_KEYS_MAX)
                + (late.isEmpty() ? "" : "&lingering=" + keys(late, BUSY_KEYS_MAX - busy.size()));
    }

    private static String keys(Collection<String> keys, int max) {
        return keys.size() > max ? "all" : String.join(",", keys);
    }

    /** Reports the requests of services that follow them. Any thread may call it, with a client of its own. */
    public void reportLoad(MasterApi client, List<ObjectNode> services) throws IOException {
        var json = JsonNodeFactory.instance.objectNode();
        json.putArray("services").addAll(services);
        client.put(path + "/load", json);
    }

    /** Sends a numbered report of counted requests, likewise. */
    public void reportTraffic(MasterApi client, ObjectNode report) throws IOException {
        var json = JsonNodeFactory.instance.objectNode();
        json.putArray("services");
        json.putArray("traffic").add(report);
        client.put(path + "/load", json);
    }

    /** Call it after each poll. Sends what the leader lacks, and the description if it has changed. */
    public void renew(Catalog catalog, ObjectNode description) throws IOException {
        if (!catalog.registered()) {
            if (unregisteredPolls++ % RETRY_POLLS == 0) {
                register();
            }
            return;
        }
        unregisteredPolls = 0;
        if (catalog.needsDescription() || (!sent.isEmpty() && !sent.equals(description))) {
            masters.put(path, description);
            sent = description;
        }
    }

    public void remove() {
        try {
            masters.send("DELETE", path);
        } catch (IOException e) {
            LOG.warn("Cannot unregister the proxy; its registration will expire. {}", e.getMessage());
        }
    }
}
