package io.moorage.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** A cluster with room for three models, and a proxy whose load the test sets. */
abstract class RequestScenario extends FormatScenario {
    static final String SCALE = "'scale':{'min':0,'max':3,'concurrency':4,'idle':'30s','downAfter':'10s'}";
    private static final String PROXY = "/v2/discovery/proxies/p";

    private final Map<String, String> loads = new LinkedHashMap<>();
    private String cursor = "";
    String lingering = "";

    @BeforeEach
    void register() {
        send("PUT", PROXY, "{'httpPort':80,'reportsLoad':true,'reportsTraffic':true}", 204);
    }

    static String model(String image, String fields) {
        return "'image':'%s','cpus':20,'port':8080,'publish':'auto','health':'/healthz',%s".formatted(image, fields);
    }

    void submit(String id, String image, String fields) {
        var response = host.request("PUT", KIND, definition(id, model(image, fields)));
        if (response.status() >= 300) {
            throw new AssertionError(response.body().toUtf8());
        }
    }

    /** Creates a service whose image has its name, and lets it prove itself. */
    void deploy(String id) {
        submit(id, id, SCALE);
        pass(3);
    }

    /** Sets the load, which is reported at once and then every second. */
    void load(String id, int running, int waiting) {
        var json = "{'id':'/%s','running':%d,'waiting':%d}".formatted(id, running, waiting);
        report(json);
        loads.put(id, json);
    }

    void report(String service) {
        send("PUT", PROXY + "/load", "{'services':[%s]}".formatted(service), 204);
    }

    /** Sends a numbered report of what the proxy has counted. */
    void count(long sequence, String samples) {
        var report = "{'services':[],'traffic':[{'sequence':%d,'samples':[%s]}]}".formatted(sequence, samples);
        send("PUT", PROXY + "/load", report, 204);
    }

    void silence() {
        loads.clear();
    }

    @Override
    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            poll();
            loads.values().forEach(this::report);
            host.offer(); // A canary and an old instance need an offer each.
            super.pass(1);
            poll();
            poll();
        }
    }

    void poll() {
        var page = host.get("/v2/discovery?proxy=p&busy=&lingering=%s&cursor=%s".formatted(lingering, cursor));
        cursor = page.get("cursor").asText();
        if (page.get("needsDescription").asBoolean()) {
            register();
        }
    }

    String cursor() {
        return cursor;
    }

    JsonNode catalog(String id) {
        return host.get("/v2/discovery")
                .get("services")
                .valueStream()
                .filter(service -> service.get("id").asText().equals("/" + id))
                .findFirst()
                .orElseThrow();
    }

    List<String> keys(String id) {
        return catalog(id).get("ports").findValuesAsText("key");
    }

    JsonNode state(String id) {
        return host.get("/v2/autoscale/" + id);
    }

    boolean asleep(String id) {
        return state(id).get("asleep").asBoolean();
    }

    TaskId only(String image) {
        var tasks = running(image);
        if (tasks.size() != 1) {
            throw new AssertionError("Expected one task of " + image + ", but got " + tasks);
        }
        return tasks.getFirst();
    }
}
