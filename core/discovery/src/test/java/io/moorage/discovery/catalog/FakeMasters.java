package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Masters that serve a catalog which the test sets. */
public final class FakeMasters implements MasterApi {
    private static final JsonMapper JSON = new JsonMapper();

    private List<Service> services = List.of();
    private List<TaskAddress> tasks = List.of();
    private int revision;
    private boolean down;
    private String lastRequest = "";

    public synchronized void serve(Service... changed) {
        services = List.of(changed);
        revision++;
    }

    public synchronized void run(TaskAddress... ofOtherFrameworks) {
        tasks = List.of(ofOtherFrameworks);
    }

    public synchronized void stop() {
        down = true;
    }

    public synchronized String lastRequest() {
        return lastRequest;
    }

    @Override
    public synchronized JsonNode send(String method, String path) throws IOException {
        if (down) {
            throw new IOException("No master responds.");
        }
        lastRequest = method + " " + path;
        var master = new ClusterAddresses.Master("127.0.0.1", 5050);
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
                        : new ClusterAddresses(
                                master,
                                List.of(master),
                                true,
                                List.of(new ClusterAddresses.Agent("c-A1", "192.0.2.1", 5051)),
                                tasks));
    }
}
