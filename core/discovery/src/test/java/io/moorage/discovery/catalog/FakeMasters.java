package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredAgent;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import io.moorage.protocol.api.DiscoveryApi.Discovery;
import io.moorage.protocol.api.DiscoveryApi.HostAndPort;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Masters that serve a catalog which the test sets. */
public final class FakeMasters implements MasterApi {
    private static final JsonMapper JSON = new JsonMapper();

    private List<Service> services = List.of();
    private List<DiscoveredTask> tasks = List.of();
    private final List<JsonNode> loads = new ArrayList<>();
    private final List<JsonNode> samples = new ArrayList<>();
    private int revision;
    private boolean down;
    private String lastRequest = "";

    public synchronized void serve(Service... changed) {
        services = List.of(changed);
        revision++;
        notifyAll();
    }

    public synchronized void run(DiscoveredTask... ofOtherFrameworks) {
        tasks = List.of(ofOtherFrameworks);
    }

    public synchronized void stop() {
        down = true;
    }

    public synchronized void start() {
        down = false;
    }

    /** Returns the latest report of a service's load. */
    public synchronized JsonNode load() {
        return loads.isEmpty() ? JSON.createObjectNode() : loads.getLast();
    }

    /** Returns the sum of a field over all reports of load and traffic. */
    public synchronized int total(String field) {
        return Stream.concat(loads.stream(), samples.stream())
                .mapToInt(load -> load.path(field).asInt())
                .sum();
    }

    /** Returns the counted requests of all reports of traffic. */
    public synchronized List<JsonNode> samples() {
        return List.copyOf(samples);
    }

    @Override
    public synchronized JsonNode put(String path, JsonNode body) throws IOException {
        if (down) {
            throw new IOException("No master responds.");
        }
        body.path("services").forEach(loads::add);
        body.path("traffic").forEach(report -> report.path("samples").forEach(samples::add));
        return JSON.createObjectNode();
    }

    @SuppressWarnings("WaitNotInLoop") // An early response only causes another poll.
    private JsonNode awaitChange(String cursor) throws IOException {
        try {
            if (cursor.equals("e." + revision)) {
                wait(200);
            }
            return JSON.createObjectNode();
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
    }

    public synchronized String lastRequest() {
        return lastRequest;
    }

    @Override
    public synchronized JsonNode send(String method, String path) throws IOException {
        if (down) {
            throw new IOException("No master responds.");
        }
        if (path.startsWith("/moorage/v1/acme")) {
            throw new IOException("No such route.");
        }
        if (path.contains("?await=")) {
            return awaitChange(path.substring(path.indexOf('=') + 1));
        }
        lastRequest = method + " " + path;
        var master = new HostAndPort("127.0.0.1", 5050);
        return JSON.valueToTree(
                path.startsWith(Catalog.PATH)
                        ? Map.of(
                                "cursor",
                                "e." + revision,
                                "more",
                                false,
                                "registered",
                                true,
                                "services",
                                services,
                                "ids",
                                services.stream().map(Service::id).toList())
                        : new Discovery(
                                master,
                                List.of(master),
                                true,
                                List.of(new DiscoveredAgent("c-A1", "192.0.2.1", 5051)),
                                tasks));
    }
}
