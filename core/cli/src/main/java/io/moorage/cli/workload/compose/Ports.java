package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.discovery.ServiceAddresses;

/** Writes a service's ports in the format {@code moorage: 1}. Each is named after its protocol and number, such as tcp80. */
final class Ports {
    private static final String LOOPBACK = "127\\.[\\d.]+|\\[?::1]?|localhost";

    private Ports() {}

    /** @param internal whether all of the service's networks are internal */
    static void add(Service service, Port port, boolean internal) {
        var json = declare(service, port.number(), port.protocol());
        if (port.published().isEmpty()) {
            if (port.isUdp()) {
                port.from().warn("cannot be reached by the service's name, which supports only TCP");
            }
        } else if (internal) {
            port.from().warn("is not published, as in Compose, because all of the service's networks are internal");
        } else if (!port.address().isEmpty() && !port.address().matches(LOOPBACK)) {
            port.from()
                    .warn(
                            "is not published, because the proxy cannot limit a port to one address; remove the address, or use 'moor port-forward'");
        } else {
            publish(port, port.published().get(), json);
        }
    }

    /** Returns the entry of a port, which is added if it is new. */
    static ObjectNode declare(Service service, int number, String protocol) {
        var ports = service.json().withObjectProperty("ports");
        var json = ports.withObjectProperty(protocol + number).put("port", number);
        if (ports.size() > ServiceAddresses.PORTS_MAX) {
            throw Port.tooMany(service);
        }
        return protocol.equals("udp") ? json.put("protocol", protocol) : json;
    }

    private static void publish(Port port, int outer, ObjectNode json) {
        var earlier = json.path("publish");
        if (earlier.isInt() && earlier.asInt() != outer) {
            port.from()
                    .warn(
                            "is ignored, because port %d is already published as %d, and a port has one number on the proxy"
                                    .formatted(port.number(), earlier.asInt()));
            return;
        }
        if (port.address().isEmpty()) {
            json.remove("proxy");
        } else if (earlier.isMissingNode()) {
            json.putObject("proxy").putArray("allow").add("127.0.0.0/8").add("::1/128");
        }
        if (outer == 0) {
            json.put("publish", "auto");
        } else {
            json.put("publish", outer);
        }
    }
}
