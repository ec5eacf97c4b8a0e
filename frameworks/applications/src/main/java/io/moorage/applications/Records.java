package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What an application stores about its releases, beside the status that users see. */
record Records(Map<String, JsonNode> all) {
    static final int RELEASES_MAX = 20;

    /** A large application keeps fewer releases. */
    private static final int BYTES_MAX = 4 << 20;

    private static final String BEFORE = "before";
    private static final String TAKEN = "taken";
    private static final String NEEDS = "needs";

    /** Returns what the request for a release had: {@code parts}, {@code variables}, {@code commit} and {@code resolved}. */
    JsonNode files(int release) {
        return get("files/" + release);
    }

    static ObjectNode files(Application request, List<JsonNode> parts, boolean resolved) {
        var files = JsonText.object().put("commit", request.commit().orElse("")).put("resolved", resolved);
        new TreeMap<>(request.variables()).forEach(files.putObject("variables")::put);
        files.putArray("parts").addAll(parts);
        return files;
    }

    void putFiles(int release, ObjectNode files) {
        all.put("files/" + release, files);
    }

    /** Returns a release's parts. They have their images and locks once it is prepared. */
    List<Part> parts(int release) {
        return read(get("parts/" + release));
    }

    void putParts(int release, List<Part> parts) {
        all.put("parts/" + release, write(parts));
    }

    /** Returns the facts about a release that came about while it ran. It has {@code secrets} once its services have worked. */
    JsonNode facts(int release) {
        return get("facts/" + release);
    }

    void putFact(int release, String name, JsonNode value) {
        var facts = JsonText.object();
        facts(release).forEachEntry(facts::set);
        all.put("facts/" + release, facts.set(name, value));
    }

    /** Returns the role in which a release's part runs, or will run. */
    Role roleOf(int release, Part part, Context context) {
        var running = context.find(part.name()).flatMap(child -> child.report().optional("role"));
        return new Role(facts(release)
                .path("checked")
                .path(part.name())
                .optional("role")
                .or(() -> running)
                .map(JsonNode::asText)
                .orElse(context.role().value()));
    }

    boolean hasWorked(int release) {
        return facts(release).has("secrets");
    }

    /** Returns the workloads as they were before unfinished releases changed any. */
    Optional<List<Part>> before() {
        return Optional.ofNullable(all.get(BEFORE)).map(Records::read);
    }

    void putBefore(List<Part> parts) {
        all.put(BEFORE, write(parts));
    }

    /** Returns the workloads of others that the newest release has found among its parts, until it begins to update. */
    List<Part> taken() {
        return read(get(TAKEN));
    }

    void putTaken(List<Part> parts) {
        all.put(TAKEN, write(parts));
    }

    void removeBefore() {
        all.remove(BEFORE);
    }

    /** Returns what the newest release found to do when it began. */
    Map<String, Changes.Need> needs() {
        var needs = new HashMap<String, Changes.Need>();
        get(NEEDS).forEachEntry((name, need) -> needs.put(name, Changes.Need.valueOf(need.asText())));
        return needs;
    }

    void putNeeds(Map<String, Changes.Need> needs) {
        var json = JsonText.object();
        needs.forEach((name, need) -> json.put(name, need.name()));
        all.put(NEEDS, json);
    }

    /** Forgets the oldest releases, but never the current one or the last one that worked before it. */
    Status trim(Status status) {
        var kept = new ArrayList<Release>();
        long bytes = 0;
        int worked = 0;
        for (var release : status.releases()) {
            int number = release.number();
            bytes += 2L * JsonText.print(files(number)).length();
            worked += hasWorked(number) ? 1 : 0;
            if (kept.isEmpty()
                    || (hasWorked(number) && worked <= 2)
                    || (kept.size() < RELEASES_MAX && bytes <= BYTES_MAX)) {
                kept.add(kept.size() < 3 ? release : release.withNames(List.of(), List.of(), List.of(), List.of()));
            } else {
                Stream.of("files/", "parts/", "facts/").forEach(prefix -> all.remove(prefix + number));
            }
        }
        return status.withReleases(kept);
    }

    private JsonNode get(String key) {
        return all.getOrDefault(key, JsonText.object());
    }

    private static List<Part> read(JsonNode json) {
        return json.isArray() ? json.valueStream().map(Part::read).toList() : List.of();
    }

    private static JsonNode write(List<Part> parts) {
        return JsonText.array().addAll(parts.stream().map(Part::toJson).toList());
    }
}
