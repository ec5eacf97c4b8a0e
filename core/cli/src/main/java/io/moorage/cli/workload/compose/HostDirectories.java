package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Translates mounts of an agent's paths. Compose has one host, so it never separates a service from such a directory. */
final class HostDirectories {
    /** An unused persistent volume, which keeps each instance on its first agent. */
    private static final String ANCHOR = "moorage-anchor";

    private static final String DEVICE = "/(dev|proc|sys)(/.*)?|.*\\.sock";
    private static final String NO_DATA = DEVICE + "|(/var)?/run(/.*)?|/etc/(localtime|timezone)";
    private static final String PIN = "'x-moorage: {constraints: [[hostname, IS, HOST]]}'";

    private record Use(Service service, Setting from, Path source, boolean writesData) {}

    private final List<Use> uses = new ArrayList<>();

    void mount(Service service, Setting from, Path source, String target, boolean readOnly) {
        var path = source.toString().replace(File.separatorChar, '/').replaceFirst("^\\w:", "");
        boolean create = from.option("bind").get("create_host_path").flag(true);
        if (create && service.composeDefaults() && !path.matches(DEVICE)) {
            service.createDirectory(target);
        }
        uses.add(new Use(service, from, source, !readOnly && !path.matches(NO_DATA)));
    }

    /** Keeps a service that writes to its agent from running twice or moving. Call it after all mounts of the service. */
    void protect(Service service) {
        var written = uses.stream()
                .filter(use -> use.service().name().equals(service.name()) && use.writesData())
                .findFirst();
        boolean global = service.json().has("everyAgent");
        boolean resident = service.all("/container/volumes").stream().anyMatch(volume -> volume.has("persistent"));
        boolean moves = written.isPresent() && !global && !resident && !placed(service);
        if (!Service.persistent(service.stored(), ANCHOR).isMissingNode()
                || (moves
                        && service.composeDefaults()
                        && constraints(service).isMissingNode()
                        && !service.job()
                        && service.stored().isMissingNode())) {
            service.addVolume(ANCHOR).put("mode", "RW").putObject("persistent").put("size", 1);
            written.ifPresent(
                    use -> use.from()
                            .warn(
                                    "keeps the service on its first agent; if all agents share the directory, give a new service 'x-moorage: {constraints: []}' to let it move"));
        } else if (moves) {
            written.get()
                    .from()
                    .warn(
                            "leaves its data behind if the service starts on another agent; unless all agents share the directory, add "
                                    + PIN);
        }
        if (written.isPresent() && !global && !service.job()) {
            Lifecycle.stopFirst(service, 0);
        }
    }

    void warnOfSharing() {
        for (var use : uses) {
            uses.stream()
                    .filter(writer -> writer.writesData()
                            && !writer.service().name().equals(use.service().name())
                            && use.source().startsWith(writer.source())
                            && !(placed(use.service()) && placed(writer.service())))
                    .findFirst()
                    .ifPresent(writer -> use.from()
                            .warn(
                                    "is written by '%s', which can run on another agent; unless all agents share the directory, give both %s"
                                            .formatted(writer.service().name(), PIN)));
        }
    }

    /** Returns whether the file names the service's agents, or has the empty list that lets it move. */
    private static boolean placed(Service service) {
        var rules = constraints(service);
        return (rules.isArray() && rules.isEmpty())
                || rules.valueStream()
                        .anyMatch(rule -> rule.path(0).asText().matches("@?hostname")
                                && rule.path(1).asText().matches("(?i)IS|EQUALS|LIKE|CLUSTER")
                                && rule.has(2));
    }

    private static JsonNode constraints(Service service) {
        return service.get(Project.EXTENSION).json().path("constraints");
    }
}
