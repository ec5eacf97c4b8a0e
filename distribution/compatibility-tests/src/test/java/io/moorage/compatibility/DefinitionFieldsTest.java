package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.batch.model.WorkflowReader;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.FieldDescriptions;
import io.moorage.cron.model.JobReader;
import io.moorage.engines.model.ClusterReader;
import io.moorage.pools.model.PoolReader;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.PodReader;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the CLI's {@code fields.json} and descriptions with the fields that the frameworks' readers look up. */
class DefinitionFieldsTest {
    private static final int DEPTH_MAX = 4;

    @Test
    void shouldListTheFieldsOfServices() throws IOException {
        var fields = compare("service", json -> AppReader.read(json, Optional.empty()));

        // These ports are read as port mappings, which have further fields. An APPC image is read only for an error.
        fields.assertUnlisted(Stream.concat(
                        Stream.of("containerPort", "hostPort", "networkNames", "servicePort")
                                .map("/ipAddress/discovery/ports/"::concat),
                        Stream.of("/container/appc"))
                .toArray(String[]::new));
        // SharedFields handles the first three before the reader sees them.
        fields.assertUnread(
                "/command",
                "/image",
                "/workdir",
                "/storeUrls",
                "/version",
                "/ports",
                "/executorResources",
                "/residency",
                "/ipAddress/groups",
                "/networks/labels",
                "/container/docker/network",
                "/container/docker/portMappings",
                "/container/volumes/external/options");
    }

    @Test
    void shouldListTheFieldsOfPods() throws IOException {
        var fields = compare("pod", json -> PodReader.read(json, Optional.empty()));

        fields.assertUnlisted();
        // SharedFields handles the first two before the reader sees it.
        fields.assertUnread("/workdir", "/containers/workdir", "/containers/image/labels");
    }

    @Test
    void shouldListTheFieldsOfCronJobs() throws IOException {
        var fields = compare("cron", json -> JobReader.readScheduled(json, Instant.EPOCH));

        // The shared reader looks for Marathon's spellings too.
        fields.assertUnlisted("/networks");
        // SharedFields handles the first three before the reader sees them.
        fields.assertUnread(
                "/id",
                "/image",
                "/workdir",
                "/executorFlags",
                "/taskInfoData",
                "/lastSuccess",
                "/lastError",
                "/successCount",
                "/errorCount",
                "/errorsSinceLastSuccess",
                "/container/portMappings",
                "/container/networkInfos/protocol",
                "/container/networkInfos/portMappings");
    }

    @Test
    void shouldListTheFieldsOfBatchJobs() throws IOException {
        var fields = compare("batch", json -> {
            io.moorage.batch.model.JobReader.read(json);
            WorkflowReader.read(json);
            StoredDefinition.read(json);
        });

        // All are looked up to be rejected, except a step's "after" and "outputs", which the CLI copies from the job's
        // fields.
        fields.assertUnlisted(
                "/name",
                "/inputs",
                "/afterAlways",
                "/afterFailure",
                "/container/volumes/external",
                "/container/volumes/persistent",
                "/steps/after",
                "/steps/outputs");
        fields.assertUnread("/networks/labels");
    }

    @Test
    void shouldDescribeTheFieldsOfEngines() {
        var known = knownKeys(json -> ClusterReader.read(Trees.JSON.createObjectNode(), json.node(), json.problems()));
        var described = describedKeys(FieldDescriptions.engine);
        described.addAll(describedKeys(FieldDescriptions.task));
        // The description of "components" names these exceptions.
        described.removeAll(Set.of("executor", "image"));
        // The CLI and KindRoutes remove these before the reader sees them.
        described.removeAll(Set.of("passEnv", "notify"));

        assertThat(described).containsExactlyInAnyOrderElementsOf(known);
    }

    @Test
    void shouldDescribeTheFieldsOfPools() {
        var known = knownKeys(json -> {
            List.of("kind", "id", "role").forEach(json::get);
            PoolReader.read("pool", Role.DEFAULT, json);
            PoolReader.lifetime(json);
            PoolReader.terminatesUnknown(json);
            json.rejectUnknown();
        });

        assertThat(describedKeys(FieldDescriptions.pool)).containsExactlyInAnyOrderElementsOf(known);
    }

    /** Returns the top-level keys that a reader lists when it rejects an unknown one. */
    private static List<String> knownKeys(Consumer<Cursor> reader) {
        var problems = new Problems(Dialect.NATIVE);
        reader.accept(new Cursor(Trees.JSON.createObjectNode().put("unknown", 1), problems));
        return problems.all().stream()
                .filter(problem -> problem.path().equals("/unknown"))
                .map(problem -> problem.message().replaceAll(".*\\[|].*", ""))
                .flatMap(keys -> Stream.of(keys.split(", ", -1)))
                .toList();
    }

    private static Set<String> describedKeys(FieldDescriptions kind) {
        var keys = new TreeSet<String>();
        kind.read().keySet().forEach(path -> keys.add(path.replaceFirst("\\..*", "")));
        return keys;
    }

    private record Comparison(JsonNode catalog, Set<String> read) {
        void assertUnlisted(String... allowed) {
            assertThat(read.stream().filter(path -> catalog.at(path).isMissingNode()))
                    .as("Fields that the reader looks up. Add them to fields.json, or the CLI reports them as unknown.")
                    .isSubsetOf(allowed);
        }

        /** Allows fields that the reader ignores, or reads only in a combination that the samples lack. */
        void assertUnread(String... allowed) {
            assertThat(paths(catalog, "")
                            .filter(path -> !read.contains(path)
                                    && !path.equals("/kind")
                                    && !catalog.at(path).asText().equals("output")))
                    .as("Fields in fields.json that the reader does not look up")
                    .isSubsetOf(allowed);
        }
    }

    private static Comparison compare(String kind, Consumer<ObjectNode> reader) throws IOException {
        var catalog = Trees.JSON
                .readTree(Definition.class.getResourceAsStream("fields.json"))
                .required(kind);
        var read = new TreeSet<String>();
        for (int lists = 0; lists < 1 << DEPTH_MAX; lists++) {
            var whole = sample(catalog, "", lists, read);
            // Some fields are ignored beside others, so each is also read alone.
            var samples = Stream.concat(
                    whole.propertyStream()
                            .map(field -> new RecordingNode("", read)
                                    .<ObjectNode>set(
                                            field.getKey(), field.getValue().deepCopy())),
                    Stream.of(whole));
            samples.forEach(reader);
        }
        return new Comparison(catalog, read);
    }

    private static Stream<String> paths(JsonNode fields, String path) {
        return fields.propertyStream().flatMap(field -> {
            var own = path + "/" + field.getKey();
            return Stream.concat(Stream.of(own), paths(field.getValue(), own));
        });
    }

    /**
     * Returns a definition with every nested object of the catalog. The catalog does not tell objects from lists of
     * objects, so one bit of {@code lists} chooses that for each depth.
     */
    private static ObjectNode sample(JsonNode fields, String path, int lists, Set<String> read) {
        var sample = new RecordingNode(path, read);
        fields.forEachEntry((name, type) -> {
            if (type.isObject()) {
                var child = sample(type, path + "/" + name, lists >> 1, read);
                sample.set(name, lists % 2 == 0 ? child : sample.arrayNode().add(child));
            } else if (!path.isEmpty()) {
                sample.set(name, type.asText().equals("number") ? sample.numberNode(1) : sample.textNode("text"));
            }
        });
        return sample;
    }

    /** An object that records which of its fields are looked up. */
    @SuppressWarnings({"serial", "unchecked"})
    private static final class RecordingNode extends ObjectNode {
        private final String path;
        private final Set<String> read;

        RecordingNode(String path, Set<String> read) {
            super(JsonNodeFactory.instance);
            this.path = path;
            this.read = read;
        }

        @Override
        public @Nullable JsonNode get(String name) {
            read.add(path + "/" + name);
            return super.get(name);
        }

        @Override
        public JsonNode path(String name) {
            read.add(path + "/" + name);
            return super.path(name);
        }

        @Override
        public ObjectNode deepCopy() {
            return new RecordingNode(path, read).setAll(super.deepCopy());
        }
    }
}
