package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.source.Inventory;
import io.moorage.codec.ResourceJsonReader;
import io.moorage.protocol.api.MaintenanceApi.Machine;
import io.moorage.protocol.api.MaintenanceApi.MaintenanceWindow;
import io.moorage.protocol.api.MaintenanceApi.Unavailability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Plans the import of reservations and maintenance windows, which refer to hosts by name. */
public record HostPlan(Inventory old, Inventory here) {
    private static final String KIND = "reservation";

    public List<Item> reservations() {
        var items = new ArrayList<Item>();
        for (var agent : old.get(Inventory.AGENTS).path("slaves")) {
            var host = agent.path("hostname").asText();
            agent.path("reserved_resources_full").forEachEntry((role, json) -> {
                var id = "%s on %s".formatted(role, host);
                try {
                    items.addAll(reservations(id, host, role, read(json)));
                } catch (IllegalArgumentException unreadable) {
                    items.add(Item.of(KIND, id, Status.SKIPPED, String.valueOf(unreadable.getMessage())));
                }
            });
        }
        return items;
    }

    private List<Item> reservations(String id, String host, String role, Resources all) {
        var items = new ArrayList<Item>();
        var movable = all.filter(HostPlan::isMovable);
        if (!movable.isEmpty()) {
            items.add(reserve(id, host, role, movable));
        }
        var volumes = all.persistentVolumes();
        if (!volumes.isEmpty()) {
            items.add(Item.of("volume", id, Status.MANUAL, "Copy the data of %s by hand.".formatted(volumes)));
        }
        var rest = all.minus(movable).minus(volumes);
        var fixed = rest.filter(
                kind -> kind.reservations().stream().allMatch(one -> one.type() != Reservation.Type.DYNAMIC));
        if (!fixed.isEmpty()) {
            items.add(Item.of(KIND, id, Status.MANUAL, "Keep %s in the agent's --resources.".formatted(fixed)));
        }
        if (!rest.equals(fixed)) {
            var why = "%s is labeled, refined or on a special disk. Its framework or operator must reserve it again."
                    .formatted(rest.minus(fixed));
            items.add(Item.of(KIND, id, Status.MANUAL, why));
        }
        return items;
    }

    /** Frameworks label their own reservations, and would not recognize a copy. */
    private static boolean isMovable(ResourceKind kind) {
        return kind.disk().isEmpty()
                && kind.reservations().size() == 1
                && kind.reservations().getFirst().type() == Reservation.Type.DYNAMIC
                && kind.reservations().getFirst().labels().isEmpty();
    }

    private Item reserve(String id, String host, String role, Resources wanted) {
        var agents = here.get(Inventory.AGENTS)
                .path("slaves")
                .valueStream()
                .filter(agent -> agent.path("hostname").asText().equalsIgnoreCase(host))
                .toList();
        if (agents.size() != 1) {
            return agents.isEmpty()
                    ? Item.of(KIND, id, Status.WAITING, "Repeat --apply with saved responses when the host has joined.")
                    : Item.of(KIND, id, Status.MANUAL, "Several agents have that hostname. Use 'moor reserve'.");
        }
        var agent = agents.getFirst();
        var reserved = read(agent.path("reserved_resources_full").path(role)).filter(HostPlan::isMovable);
        var missing = wanted.flattened().minusUpTo(reserved.flattened());
        return missing.isEmpty()
                ? Item.of(KIND, id, Status.PRESENT)
                : Item.create(
                        KIND,
                        id,
                        new Change.Reserve(
                                agent.path("id").asText(),
                                missing.reserve(Reservation.dynamic(new Role(role), Optional.empty()))),
                        missing.toString());
    }

    /** Mesos' endpoints write each reservation in both its old and its new form. */
    private static Resources read(JsonNode json) {
        var resources = Json.object().arrayNode();
        for (var resource : json) {
            resources.add(
                    resource.has("reservations")
                            ? resource.<ObjectNode>deepCopy().remove(List.of("role", "reservation"))
                            : resource);
        }
        return ResourceJsonReader.read(Json.compact(resources));
    }

    public List<Item> maintenance(Instant now) {
        var scheduled = here.get(Inventory.MAINTENANCE).findValues("machine_ids").stream()
                .flatMap(JsonNode::valueStream)
                .map(HostPlan::machine)
                .collect(Collectors.toSet());
        var items = new ArrayList<Item>();
        for (var window : old.get(Inventory.MAINTENANCE).path("windows")) {
            var start = Instant.EPOCH.plusNanos(
                    window.at("/unavailability/start/nanoseconds").asLong());
            var duration = Optional.of(window.at("/unavailability/duration/nanoseconds"))
                    .filter(nanos -> !nanos.isMissingNode())
                    .map(nanos -> Duration.ofNanos(nanos.asLong()));
            for (var json : window.path("machine_ids")) {
                var machine = machine(json);
                var item = Item.create(
                        "maintenance",
                        machine.hostname().or(machine::ip).orElse(""),
                        new Change.Maintenance(
                                new MaintenanceWindow(new Unavailability(start, duration), List.of(machine))),
                        "From %s.".formatted(start));
                if (scheduled.contains(machine)) {
                    item = Item.of(item.kind(), item.id(), Status.PRESENT);
                } else if (!start.isAfter(now)) {
                    // It could move tasks off a host that already works here.
                    item = item.rejected(Status.SKIPPED, "The window began at %s.".formatted(start));
                }
                items.add(item);
            }
        }
        return items;
    }

    private static Machine machine(JsonNode json) {
        return new Machine(field(json, "hostname").map(name -> name.toLowerCase(Locale.ROOT)), field(json, "ip"));
    }

    private static Optional<String> field(JsonNode json, String name) {
        return Optional.of(json.path(name).asText("")).filter(text -> !text.isEmpty());
    }
}
