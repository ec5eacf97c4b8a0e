package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.source.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the import of groups, apps, pods and jobs. It replaces only imported definitions that are stopped. */
public record WorkloadPlan(Inventory old, Inventory here) {
    private static final String TAKEN = "This cluster has one with that ID, which was not imported from this source.";

    public List<Item> services(String source) {
        var existing = ServiceSpec.all(here).stream().collect(Collectors.toMap(ServiceSpec::id, spec -> spec));
        var site = new SiteCautions(old);
        var services = ServiceSpec.all(old).stream()
                .sorted(Comparator.comparing(ServiceSpec::id))
                .map(spec -> service(source, site, spec, Optional.ofNullable(existing.get(spec.id()))));
        return Stream.concat(groups(existing.values()), services).toList();
    }

    private Item service(String source, SiteCautions site, ServiceSpec spec, Optional<ServiceSpec> existing) {
        // After a cutover, the old count is 0.
        int count = spec.instances() > 0
                ? spec.instances()
                : existing.map(ServiceSpec::importedInstances).orElse(0);
        var item = Item.create(
                spec.kind(),
                spec.id(),
                new Change.Service(site.withAcceptedRoles(withUser(withRole(spec.imported(source, count))))));
        return existing.map(found -> revisit(item, source, found.origin(), found.matches(spec), found.instances() > 0))
                .orElse(item)
                .noting(cautions(spec))
                .noting(site.of(spec));
    }

    /** Before 1.9, all apps had Marathon's own role. */
    private ObjectNode withRole(ObjectNode definition) {
        var role = old.get(Inventory.INFO).at("/marathon_config/mesos_role").asText("*");
        return definition.hasNonNull("role") || role.equals("*") ? definition : definition.put("role", role);
    }

    /** Without Marathon's own user, an app that names none would run as root here. Docker containers never had it. */
    private ObjectNode withUser(ObjectNode definition) {
        var user = old.get(Inventory.INFO).at("/marathon_config/mesos_user").asText("");
        boolean inherits = !definition.hasNonNull("user")
                && !definition.at("/container/type").asText().equals("DOCKER");
        return inherits && !user.isEmpty() && !user.equals("root") ? definition.put("user", user) : definition;
    }

    /** Apps, pods and jobs run such an image by Docker's rules. */
    private static List<String> imageCautions(JsonNode definition) {
        var container = definition.path("container");
        boolean mesosImage = (container.path("type").asText().equalsIgnoreCase("MESOS")
                        && (container.hasNonNull("docker") || container.hasNonNull("image")))
                || definition.path("containers").valueStream().anyMatch(member -> member.hasNonNull("image"));
        if (container.hasNonNull("appc")) {
            return List.of("Its APPC image cannot be used here. Replace it with a Docker image.");
        }
        return mesosImage
                ? List.of(
                        "Docker runs its image here. Check its user and working directory; see docs/start/from-mesos.md#containers-and-volumes.")
                : List.of();
    }

    private static List<String> cautions(ServiceSpec spec) {
        var notes = new ArrayList<>(imageCautions(spec.json()));
        if (spec.hasStoredVolumes()) {
            notes.add("It has persistent or external volumes, so move it and its data by hand.");
        }
        spec.writableHostPaths()
                .forEach(path -> notes.add("Prepare the writable host path '%s' on the new hosts.".formatted(path)));
        if (spec.stopsFirst()) {
            notes.add("Its cutover stops it there first, so it has downtime.");
        }
        return notes;
    }

    /** Other groups come into being with their members. */
    private Stream<Item> groups(Collection<ServiceSpec> existing) {
        var current = Dependencies.groups(here.get(Inventory.GROUPS))
                .collect(Collectors.toMap(group -> group.path("id").asText(), WorkloadPlan::settings, (a, b) -> a));
        return Dependencies.groups(old.get(Inventory.GROUPS))
                .filter(group -> !settings(group).isEmpty())
                .map(group -> {
                    var id = group.path("id").asText();
                    var found = current.getOrDefault(id, Json.object());
                    if (found.equals(settings(group))) {
                        return Item.of("group", id, Status.PRESENT);
                    }
                    boolean foreign = existing.stream()
                            .anyMatch(spec -> spec.origin().isEmpty() && Dependencies.isWithin(spec.id(), id));
                    return found.isEmpty() && !foreign
                            ? Item.create("group", id, new Change.Group(settings(group)))
                            : Item.of("group", id, Status.SKIPPED, "It has other settings or members here.");
                });
    }

    private static ObjectNode settings(JsonNode group) {
        var settings = Json.object();
        Json.texts(group.path("dependencies")).stream()
                .sorted()
                .forEach(name -> settings.withArrayProperty("dependencies").add(name));
        return group.path("enforceRole").asBoolean() ? settings.put("enforceRole", true) : settings;
    }

    /** Returns the jobs with parents before their children. */
    public List<Item> jobs(String source) {
        var jobs = JobSpec.byName(old.get(Inventory.JOBS));
        var existing = JobSpec.byName(here.get(Inventory.JOBS));
        return Dependencies.ofJobs(jobs.values().stream()).order(jobs.keySet()).stream()
                .map(name ->
                        job(source, Objects.requireNonNull(jobs.get(name)), Optional.ofNullable(existing.get(name))))
                .toList();
    }

    private static Item job(String source, JobSpec job, Optional<JobSpec> existing) {
        var item = Item.create("job", job.name(), new Change.Job(job.imported(source)));
        var notes = new ArrayList<>(imageCautions(job.json()));
        if (!job.enabled() && existing.isEmpty()) {
            notes.add("It is disabled there, so a cutover leaves it suspended.");
        }
        if (!job.json().at("/container/volumes").isEmpty()) {
            notes.add("Prepare its volumes on the new hosts.");
        }
        return existing.map(found ->
                        revisit(item, source, found.origin(), found.matches(job), found.enabled() || found.moving()))
                .orElse(item)
                .noting(notes);
    }

    private static Item revisit(Item item, String source, Optional<Origin> origin, boolean unchanged, boolean active) {
        if (unchanged) {
            return active
                    ? item.rejected(Status.PRESENT, "It runs here, or its cutover has begun.")
                    : Item.of(item.kind(), item.id(), Status.PRESENT);
        }
        if (origin.filter(found -> found.isFrom(source)).isEmpty()) {
            return item.rejected(Status.SKIPPED, TAKEN);
        }
        return active
                ? item.rejected(Status.SKIPPED, "It changed there after the import, but runs here.")
                : item.with(Status.UPDATE).noting(List.of("It changed there after the import."));
    }

    /** Lists the secrets that definitions use and their roles lack in this cluster. No API returns their values. */
    public List<Item> secrets(JsonNode stored) {
        var users = new TreeMap<Secret, SortedSet<String>>(
                Comparator.comparing(Secret::name).thenComparing(Secret::role));
        Stream.concat(
                        ServiceSpec.all(old).stream()
                                .map(spec -> withRole(spec.json().deepCopy())),
                        old.get(Inventory.JOBS).valueStream())
                .forEach(definition -> definition.path("secrets").findValuesAsText("source").stream()
                        .map(name -> new Secret(name, definition.path("role").asText("*")))
                        .filter(secret -> stored.valueStream().noneMatch(secret::is))
                        .forEach(secret -> users.computeIfAbsent(secret, absent -> new TreeSet<>())
                                .add(definition
                                        .path(definition.has("id") ? "id" : "name")
                                        .asText())));
        return users.entrySet().stream()
                .map(secret -> Item.of(
                        "secret",
                        secret.getKey().name(),
                        Status.MANUAL,
                        "Set it with '%s'. Used by %s."
                                .formatted(secret.getKey().command(), String.join(", ", secret.getValue()))))
                .toList();
    }

    private record Secret(String name, String role) {
        /** A workload without a role gets that of the importing token, so the secret of any role may be the right one. */
        boolean is(JsonNode stored) {
            return stored.path("name").asText().equals(name.replaceFirst("^/", ""))
                    && (role.equals("*") || stored.path("role").asText().equals(role));
        }

        String command() {
            return "moor secret set " + name + (role.equals("*") ? "" : " --role " + role);
        }
    }
}
