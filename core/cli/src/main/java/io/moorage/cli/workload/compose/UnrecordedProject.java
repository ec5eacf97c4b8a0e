package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.cli.client.FailedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects the volumes of a project that release 0.4 stored. That release recorded neither the file's location nor the volumes'
 * names, so another project is recognized by what an ordinary update leaves as it is.
 */
record UnrecordedProject(StoredProject stored, List<Service> services) {
    /** Database images read these variables only while their volume is empty. */
    private static final String ACCOUNT = "(.*_)?(DB|DATABASE|USER|USERNAME|PASSWORD|PASS)";

    /** Rejects a file that seems to be another project, if it would get a volume. */
    void check(String source, boolean namedByDirectory) {
        var owner =
                services.stream().filter(UnrecordedProject::hasUnrecordedVolume).findFirst();
        var sources = stored.apps().values().stream()
                .flatMap(app -> app.path("labels").optional(StoredProject.SOURCE_LABEL).stream())
                .map(JsonNode::asText)
                .toList();
        if (owner.isEmpty() || sources.contains(source)) {
            return;
        }
        var difference = sources.stream()
                .filter(any -> namedByDirectory)
                .map("it comes from '%s'"::formatted)
                .findFirst()
                .or(this::otherServices)
                .or(() -> services.stream()
                        .filter(service -> StoredProject.isFromCompose(service.stored()))
                        .flatMap(service -> difference(service).stream())
                        .findFirst());
        if (difference.isPresent()) {
            throw FailedException.refused(
                    "Cannot give this file the volumes of '%s'."
                            .formatted(owner.get().id()),
                    "The stored project may be another one of the same name: %s.".formatted(difference.get()),
                    StoredProject.TAKE_OVER);
        }
    }

    private static boolean hasUnrecordedVolume(Service service) {
        var app = service.stored();
        return app.has("residency")
                && StoredProject.isFromCompose(app)
                && !app.path("labels").has(StoredProject.SOURCE_LABEL);
    }

    /** Only adding or only removing services is an ordinary update. */
    private Optional<String> otherServices() {
        boolean adds = services.stream()
                .anyMatch(service -> !service.job() && service.stored().isMissingNode());
        return stored.apps().entrySet().stream()
                .filter(app -> adds && StoredProject.isFromCompose(app.getValue()))
                .map(Map.Entry::getKey)
                .filter(id -> services.stream().map(Service::id).noneMatch(id::equals))
                .findFirst()
                .map("it has '%s', and this file has other services"::formatted);
    }

    private static Optional<String> difference(Service service) {
        var before = service.stored();
        var after = service.json();
        var names = aliases(service, before);
        var newNames = aliases(service, after);
        if (!repository(before).equals(repository(after))) {
            return Optional.of("'%s' has the image '%s'".formatted(service.id(), repository(before)));
        } else if (!names.isEmpty() && !newNames.isEmpty() && Collections.disjoint(names, newNames)) {
            return Optional.of("'%s' is also named '%s'".formatted(service.id(), names.getFirst()));
        }
        return before.path("env")
                .propertyStream()
                .filter(old -> before.has("residency") && old.getKey().matches(ACCOUNT))
                .filter(old -> !old.getValue().equals(after.path("env").path(old.getKey())))
                .findFirst()
                .map(old -> "'%s' has another %s".formatted(service.id(), old.getKey()));
    }

    private static String repository(JsonNode definition) {
        return definition.at("/container/docker/image").asText().replaceFirst("(:[^/@]*)?(@.*)?$", "");
    }

    /** A service's {@code container_name} is among its aliases. */
    private static List<String> aliases(Service service, JsonNode definition) {
        var all = definition.path("env").path(ServiceHostName.ALIASES_VARIABLE).asText();
        return Stream.of(all.split(",", -1))
                .filter(alias -> alias.endsWith("=" + service.id()))
                .map(alias -> alias.split("=", 2)[0])
                .filter(name -> !name.equals(service.name()))
                .toList();
    }
}
