package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The responses that describe a cluster. The part of a system that was not read is empty. */
public final class Inventory {
    public static final String APPS = "/v2/apps";
    public static final String PODS = "/v2/pods";
    public static final String GROUPS = "/v2/groups";
    public static final String INFO = "/v2/info";
    public static final String JOBS = "/scheduler/jobs";
    public static final String AGENTS = "/master/slaves";
    public static final String SUMMARY = "/master/state-summary";
    public static final String QUOTAS = "/master/quota";
    public static final String WEIGHTS = "/master/weights";
    public static final String MAINTENANCE = "/master/maintenance/schedule";

    private final Map<String, JsonNode> responses = new LinkedHashMap<>();

    public JsonNode get(String path) {
        return responses.getOrDefault(path, MissingNode.getInstance());
    }

    public Map<String, JsonNode> responses() {
        return Map.copyOf(responses);
    }

    /** Mesos leaves empty lists out of its quotas and its maintenance schedule. */
    public void readMesos(Api api) {
        read(api, AGENTS, json -> Api.lists(json.path("slaves"), "hostname"));
        read(api, SUMMARY, json -> Api.lists(json.path("frameworks"), "name"));
        read(api, QUOTAS, json -> isEmpty(json) || Api.lists(json.path("infos"), "role"));
        read(api, WEIGHTS, json -> Api.lists(json, "role"));
        read(api, MAINTENANCE, json -> isEmpty(json) || json.path("windows").isArray());
    }

    public void readMarathon(Api api) {
        read(api, INFO, json -> json.has("version"));
        read(api, APPS, json -> Api.lists(json.path("apps"), "id"));
        read(
                api,
                GROUPS,
                json -> json.path("id").isTextual() && json.path("groups").isArray());
        // Marathon 1.3 has no pods.
        if (get(GROUPS).has("pods")) {
            read(api, PODS, json -> Api.lists(json, "id"));
        }
    }

    public void readChronos(Api api) {
        responses.put(JOBS, new ChronosApi(api).jobs());
    }

    private void read(Api api, String path, Predicate<JsonNode> expected) {
        responses.put(path, api.read(path, expected));
    }

    private static boolean isEmpty(JsonNode json) {
        return json.isObject() && json.isEmpty();
    }
}
