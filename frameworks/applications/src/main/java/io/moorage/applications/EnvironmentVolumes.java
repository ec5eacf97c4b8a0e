package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.TaskToken;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates an environment's volumes from another's snapshots, and destroys them when it expires. */
final class EnvironmentVolumes {
    private static final String VOLUMES = "/moorage/v1/named-volumes";
    private static final String DIRECTORIES = "/moorage/v1/store/checkpoints";
    private static final String PAGE = "500";
    private static final Duration RETRY = Duration.ofSeconds(10);

    private EnvironmentVolumes() {}

    /**
     * Copies the volumes that the environment lacks, and returns whether that is done.
     *
     * @param checked the {@code role} and {@code volumes} of each part that changes
     */
    static boolean copy(Application request, JsonNode checked, Context context) {
        if (request.volumesFrom().isEmpty()) {
            return true;
        }
        var environment = Environment.ofId(context.id()).orElseThrow();
        var from = request.volumesFrom().get();
        var source = context.call(
                "GET", "/moorage/v1/workloads/application/" + from, Map.of("view", "definition"), JsonText.object());
        if (source.isEmpty()) {
            return false;
        }
        require(source.get(), "Cannot copy the volumes of '%s'".formatted(from));
        boolean done = true;
        for (var entry : checked.properties()) {
            var part = entry.getValue();
            var role = new Role(part.path("role").asText());
            var base = Environment.baseOf(role);
            var sourceRole =
                    Environment.ofId(from).map(other -> other.role(base)).orElse(base);
            done &= shareFiles(entry.getKey(), role, Environment.ofId(from), sourceRole, context);
            for (var name : Part.texts(part.path("volumes"))) {
                // The name of a service's own volume has its ID in it.
                var original = name.replace(
                        "-" + environment.name() + "--",
                        Environment.ofId(from).map(other -> "-" + other.name()).orElse("") + "--");
                done &= copy(name, role, original, sourceRole, context);
            }
        }
        return done;
    }

    /** Lets a part read the other's files in the store, such as a database's backups. Most parts have none. */
    private static boolean shareFiles(
            String part, Role role, Optional<Environment> from, Role sourceRole, Context context) {
        var kindAndId = part.split(":", 2);
        var original = Environment.ofId(context.id())
                .flatMap(own -> own.originalId(kindAndId[1]))
                .orElse(kindAndId[1]);
        var name = TaskToken.storeDirectory(
                kindAndId[0], from.map(other -> other.copyId(original)).orElse(original));
        var directories = context.call("GET", DIRECTORIES, Map.of(), JsonText.object());
        if (directories.isEmpty()) {
            return false;
        }
        var cannot = "Cannot copy the files of '%s'".formatted(original);
        require(directories.get(), cannot);
        if (directories
                .get()
                .json()
                .path("directories")
                .valueStream()
                .noneMatch(one -> one.path("name").asText().equals(name)
                        && one.path("role").asText().equals(sourceRole.value())
                        && one.path("bytes").asLong() > 0)) {
            return true;
        }
        var shared = context.call(
                "POST",
                DIRECTORIES + "/" + TaskToken.storeDirectory(kindAndId[0], kindAndId[1]),
                Map.of("role", role.value()),
                JsonText.object().put("name", name).put("role", sourceRole.value()));
        shared.ifPresent(outcome -> require(outcome, cannot));
        return shared.isPresent();
    }

    private static boolean copy(String name, Role role, String original, Role sourceRole, Context context) {
        var own = find(name, role, context);
        // In the default role, a service's own volumes are in the role 'stateful'.
        var candidates = Stream.of(
                        sourceRole.equals(Role.DEFAULT)
                                ? List.of(sourceRole, new Role("stateful"))
                                : List.of(sourceRole))
                .flatMap(List::stream)
                .map(one -> find(original, one, context))
                .toList();
        if (own.isEmpty() || candidates.stream().anyMatch(Optional::isEmpty)) {
            return false;
        }
        var found = candidates.stream()
                .flatMap(Optional::stream)
                .filter(Outcome::succeeded)
                .findFirst();
        if (own.get().succeeded() || found.isEmpty()) {
            return true;
        }
        var body = JsonText.object().put("from", found.get().json().path("id").asText());
        var created = context.call("POST", VOLUMES + "/" + name + "/create", Map.of("role", role.value()), body);
        created.ifPresent(outcome -> require(outcome, "Cannot copy the volume '%s'".formatted(original)));
        return created.isPresent();
    }

    private static Optional<Outcome> find(String name, Role role, Context context) {
        return context.call("GET", VOLUMES + "/" + name, Map.of("role", role.value()), JsonText.object());
    }

    private static void require(Outcome outcome, String cannot) {
        if (!outcome.succeeded()) {
            throw new InvalidReleaseException(Failure.sentence(cannot + ": " + outcome.error()));
        }
    }

    /** Destroys the volumes and stored files of an environment's roles, and returns what remains to be done. */
    static Optional<String> destroy(Set<String> roles, Context context) {
        var left = new ArrayList<String>();
        for (var role : roles) {
            var list = context.call(
                    "GET", VOLUMES, Map.of("role", role, "limit", PAGE), JsonText.object(), Duration.ofSeconds(1));
            if (list.filter(Outcome::succeeded).isEmpty()) {
                left.add("Listing its volumes. " + list.map(Outcome::error).orElse(""));
                continue;
            }
            for (var volume : list.get().json().path("items")) {
                if (volume.path("role").asText().equals(role)
                        && !volume.path("state").asText().equals("DESTROYED")) {
                    var name = volume.path("name").asText();
                    var outcome = context.call(
                            "POST", VOLUMES + "/" + name + "/destroy", Map.of("role", role), JsonText.object(), RETRY);
                    left.add("Destroying the volume '%s'. %s"
                            .formatted(name, outcome.map(Outcome::error).orElse("")));
                }
            }
        }
        var directories = context.call("GET", DIRECTORIES, Map.of(), JsonText.object(), Duration.ofSeconds(1));
        if (directories.filter(Outcome::succeeded).isEmpty()) {
            left.add("Listing its files in the store. "
                    + directories.map(Outcome::error).orElse(""));
        } else {
            for (var directory : directories.get().json().path("directories")) {
                var role = directory.path("role").asText();
                if (roles.contains(role)) {
                    var name = directory.path("name").asText();
                    var outcome = context.call(
                            "DELETE", DIRECTORIES + "/" + name, Map.of("role", role), JsonText.object(), RETRY);
                    left.add("Deleting '%s' in the store. %s"
                            .formatted(name, outcome.map(Outcome::error).orElse("")));
                }
            }
        }
        return left.stream().findFirst().map(String::strip);
    }
}
