package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Paths in the console, below the cluster's public URL. */
final class Links {
    private Links() {}

    static String workload(String kind, String id) {
        return "/#/workloads/" + kind + "/" + encode(id);
    }

    /** Takes a task as reports describe it. */
    static String task(JsonNode task) {
        return "/#/tasks/" + encode(task.path("frameworkId").asText()) + "/"
                + encode(task.path("id").asText());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
