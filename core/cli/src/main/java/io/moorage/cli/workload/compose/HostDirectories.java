package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Translates mounts of an agent's paths. Compose has one host, so it never separates a service from such a directory. */
final class HostDirectories {
    private static final String DEVICE = "/(dev|proc|sys)(/.*)?|.*\\.sock";
    private static final String NO_DATA = DEVICE + "|(/var)?/run(/.*)?|/etc/(localtime|timezone)";
    private static final String PIN = "'x-moorage: {constraints: [[hostname, IS, HOST]]}'";

    private record Use(Service service, Setting from, String path, boolean writesData) {
        boolean overlaps(Use other) {
            return (path + "/").startsWith(other.path + "/") || (other.path + "/").startsWith(path + "/");
        }
    }

    private final List<Use> uses = new ArrayList<>();

    /** Completes the entry in a definition's {@code volumes}. */
    void mount(Service service, Mount mount, String path, ObjectNode json) {
        json.put("host", path);
        if (mount.createsSource() && !path.matches(NO_DATA)) {
            service.addPath("createDirectories", Mount.clean(mount.target()));
        }
        mount.from().warn("mounts '%s' of the agent; to send a local file, use a relative path".formatted(path));
        var clean = Mount.clean(path);
        uses.add(new Use(service, mount.from(), clean, !mount.readOnly() && !clean.matches(NO_DATA)));
    }

    /** Keeps a service that writes to its agent from running twice. */
    void stopWritersFirst() {
        uses.stream()
                .filter(use -> use.writesData() && !use.service().job() && !isGlobal(use.service()))
                .forEach(use -> Lifecycle.stopFirst(use.service(), 0));
    }

    /** Puts the services that use written directories on one agent. A service that already runs stays where it is. */
    void pin(StoredProject stored, Supplier<Agents> agents) {
        var unplaced = usesOfData().stream()
                .filter(use -> constraints(use.service()).isMissingNode())
                .toList();
        var known = usesOfData().stream()
                .flatMap(use ->
                        Stream.concat(hostIn(constraints(use.service())).stream(), stored.host(use.service()).stream()))
                .findFirst();
        for (var use : unplaced) {
            var host = stored.host(use.service())
                    .or(() -> known)
                    .or(() -> agents.get().emptiest())
                    .orElseThrow(() -> use.from()
                            .invalid(
                                    "needs an agent for its data, but none with Docker is available; start one, or add "
                                            + PIN));
            if (!use.service().json().has("constraints")) {
                use.service()
                        .json()
                        .putArray("constraints")
                        .addArray()
                        .add("hostname")
                        .add("IS")
                        .add(host);
                use.from()
                        .warn(
                                "keeps the service on agent '%s'; to choose another, add %s, or an empty list if all agents share the directory"
                                        .formatted(host, PIN));
            }
        }
    }

    /** Warns of the services that can still start without their data. */
    void warnOfMoves() {
        for (var use : usesOfData()) {
            if (!isPlaced(use.service())) {
                use.from()
                        .warn(
                                "leaves its data behind if the service starts on another agent; unless all agents share the directory, add "
                                        + PIN);
            }
        }
    }

    /** Returns the host name that a list of constraints requires. */
    static Optional<String> hostIn(JsonNode constraints) {
        return constraints
                .valueStream()
                .filter(rule -> rule.path(0).asText().matches("@?hostname")
                        && rule.path(1).asText().matches("(?i)IS|EQUALS|CLUSTER")
                        && rule.has(2))
                .map(rule -> rule.path(2).asText())
                .filter(host -> !host.contains("$"))
                .findFirst();
    }

    /** Returns the mounts of directories that a service of the project writes to. */
    private List<Use> usesOfData() {
        return uses.stream()
                .filter(use -> !isGlobal(use.service())
                        && uses.stream().anyMatch(writer -> writer.writesData() && writer.overlaps(use)))
                .toList();
    }

    private static boolean isGlobal(Service service) {
        return service.json().has("everyAgent");
    }

    /** Returns whether the service's agents are named, or the file has the empty list that lets it move. */
    private static boolean isPlaced(Service service) {
        var rules = constraints(service);
        return service.json().has("constraints")
                || (rules.isArray() && rules.isEmpty())
                || rules.valueStream()
                        .anyMatch(rule -> rule.path(0).asText().matches("@?hostname")
                                && rule.path(1).asText().matches("(?i)IS|EQUALS|LIKE|CLUSTER")
                                && rule.has(2));
    }

    private static JsonNode constraints(Service service) {
        return service.get(Project.EXTENSION).json().path("constraints");
    }
}
