package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Collection;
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
        var json =
                JsonNodeFactory.instance.objectNode().put("httpPort", httpPort).put("httpsPort", httpsPort);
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

    /** Returns the query parameters with which a poll reports the withdrawn instances that are still in use. */
    public String report(Collection<String> busy) {
        return "&proxy=" + id + "&busy=" + (busy.size() > BUSY_KEYS_MAX ? "all" : String.join(",", busy));
    }

    /** Call it after each poll. Sends what the leader lacks, and the description if it has changed. */
    public void renew(Catalog<?> catalog, ObjectNode description) throws IOException {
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
