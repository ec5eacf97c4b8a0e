package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.codec.ResourceJsonReader;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.protocol.api.VolumeApi.VolumesRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What an agent has that is reserved or lies in volumes, and operations on it. */
public final class AgentResources {
    private final Agents agents;
    private final String id;

    public AgentResources(Agents agents, String id) {
        this.agents = agents;
        this.id = id;
    }

    /** Makes or releases a reservation. */
    public Answer convert(Operation<VolumeApi.ResourcesRequest, Empty> operation, Resources resources) {
        return agents.decide(id, operation, new VolumeApi.ResourcesRequest(json(resources)));
    }

    private static List<JsonNode> json(Resources resources) {
        return Json.elements(Json.read(ResourceJsonWriter.text(resources)));
    }

    private static List<JsonNode> json(Resource resource) {
        return json(Resources.of(List.of(resource)));
    }

    /** So much of what operations reserved for exactly that role, whoever made the reservation and whatever it refines. */
    public Resources reserved(String role, Resources amounts) {
        var its = has().filter(kind -> !kind.persistent()
                && kind.reservation()
                        .filter(top -> top.type() == Reservation.Type.DYNAMIC)
                        .filter(top -> top.role().value().equals(role))
                        .isPresent());
        return its.find(amounts)
                .orElseThrow(() -> FailedException.refused(
                        "Cannot change the resources of agent '%s'.".formatted(id),
                        its.isEmpty()
                                ? "Role '%s' has no reservations on the agent other than static reservations and volumes."
                                        .formatted(role)
                                : "Reservations of role '%s' on the agent: %s.".formatted(role, its),
                        "Inspect the agent's resources with 'moor agents -o json'."));
    }

    /** A volume of disk that is reserved for the role, of one reservation if there are several. */
    public Answer create(String role, String volume, double sizeMib, String path) {
        var size = Scalar.of(sizeMib);
        Resource disk = find(
                resource -> isOf(resource, role)
                        && !resource.kind().persistent()
                        && resource.value() instanceof Scalar free
                        && free.thousandths() >= size.thousandths(),
                "The agent does not have %s MiB of disk reserved for role '%s'.".formatted(size, role),
                "moor reserve %s %s disk:%s".formatted(id, role, size));
        var mounted = new Disk(
                Optional.of(new Disk.Persistence(volume, Optional.empty())),
                Optional.of(new Disk.Volume(path, Disk.Volume.Mode.RW)),
                disk.kind().disk().flatMap(Disk::source));
        var made = Resource.of(Resources.DISK, size, disk.kind().on(Optional.of(mounted), false));
        return agents.decide(id, VolumeApi.CREATE_VOLUMES, new VolumesRequest(json(made)));
    }

    public Answer destroy(String role, String volume) {
        return agents.decide(id, VolumeApi.DESTROY_VOLUMES, new VolumesRequest(json(volume(role, volume))));
    }

    public Answer resize(String role, String volume, boolean grow, double mib) {
        var found = json(volume(role, volume)).getFirst();
        return grow
                ? agents.decide(id, VolumeApi.GROW_VOLUME, new VolumeApi.GrowRequest(mib, found))
                : agents.decide(id, VolumeApi.SHRINK_VOLUME, new VolumeApi.ShrinkRequest(mib, found));
    }

    private Resource volume(String role, String volume) {
        return find(
                resource -> isOf(resource, role)
                        && resource.kind()
                                .disk()
                                .flatMap(Disk::persistence)
                                .filter(name -> name.id().equals(volume))
                                .isPresent(),
                "The agent has no volume '%s' for role '%s'.".formatted(volume, role),
                "Inspect the agent's resources with 'moor agents -o json'.");
    }

    private static boolean isOf(Resource resource, String role) {
        return resource.name().equals(Resources.DISK)
                && resource.kind()
                        .reservation()
                        .filter(top -> top.role().value().equals(role))
                        .isPresent();
    }

    private Resources has() {
        return ResourceJsonReader.read(Json.compact(agents.one(id).path("resourcesByKind")));
    }

    private Resource find(Predicate<Resource> wanted, String why, String remedy) {
        return has().special().stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot change the resources of agent '%s'.".formatted(id), why, remedy));
    }
}
