package io.moorage.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Seeded definitions of every kind with an HTTP API. Each takes a few fields from a list of usual, odd and invalid values. */
final class GeneratedDefinitions {
    private static final int FIELDS_MAX = 4;

    /** @param url where the definition is posted, and {@code readUrl} where it is read back */
    record Submission(String url, String readUrl, ObjectNode body) {}

    private GeneratedDefinitions() {}

    static List<Submission> of(String idPrefix, long seed, int countPerKind) throws IOException {
        var random = new Random(seed);
        var all = new ArrayList<Submission>();
        var kinds = Trees.JSON.readTree(GeneratedDefinitions.class.getResource("/definition-parts.json"));
        for (var kind : kinds.path("kinds")) {
            var parts = new ArrayList<JsonNode>();
            kind.path("parts").forEach(group -> kinds.path(group.asText()).forEach(parts::add));
            for (int i = 0; i < countPerKind; i++) {
                var id = idPrefix + all.size();
                var body = kind.path("base")
                        .<ObjectNode>deepCopy()
                        .put(kind.path("idField").asText(), id);
                // Each part occurs once by itself, if the count allows.
                body.setAll(parts.get(i % parts.size()).<ObjectNode>deepCopy());
                for (int more = i < parts.size() ? 0 : 1 + random.nextInt(FIELDS_MAX - 1); more > 0; more--) {
                    body.setAll(parts.get(random.nextInt(parts.size())).<ObjectNode>deepCopy());
                }
                // Only Marathon's and Chronos' formats still ignore such a value.
                if (kind.path("url").asText().endsWith("/batch")
                        && !body.path("files").isObject()) {
                    body.remove("files");
                }
                all.add(new Submission(
                        kind.path("url").asText(), kind.path("readUrl").asText() + id, body));
            }
        }
        return all;
    }
}
