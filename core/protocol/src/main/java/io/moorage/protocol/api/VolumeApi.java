package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.List;

/** Reservations and persistent volumes. */
public final class VolumeApi {
    private static final String UNAVAILABLE = "Tasks hold the resources, or the agent is disconnected.";
    public static final int IDS_MAX = 2_000;
    public static final String IDS = "a list of 1 to " + IDS_MAX + " volume IDs";
    public static final String VOLUME = "a disk resource with a volume, in Mesos JSON format";
    public static final String MIB = "a positive number of MiB";

    static final String RESOURCES = "a list of resources in Mesos JSON format";
    private static final int IDS_BYTES_MAX = 256 * 1024;

    public static final Operation<ResourcesRequest, Empty> RESERVE = Operation.post(
                    "/agents/{agentId}/reserve", WRITE, "Reserve resources for a role")
            .accepts(ResourcesRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<ResourcesRequest, Empty> UNRESERVE = Operation.post(
                    "/agents/{agentId}/unreserve", WRITE, "Release a reservation")
            .accepts(ResourcesRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<VolumesRequest, Empty> CREATE_VOLUMES = Operation.post(
                    "/agents/{agentId}/volumes/create", WRITE, "Create persistent volumes")
            .accepts(VolumesRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<VolumesRequest, Empty> DESTROY_VOLUMES = Operation.post(
                    "/agents/{agentId}/volumes/destroy",
                    WRITE,
                    "Destroy persistent volumes; their data is kept for 24 hours")
            .accepts(VolumesRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<GrowRequest, Empty> GROW_VOLUME = Operation.post(
                    "/agents/{agentId}/volumes/grow", WRITE, "Grow a persistent volume")
            .accepts(GrowRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<ShrinkRequest, Empty> SHRINK_VOLUME = Operation.post(
                    "/agents/{agentId}/volumes/shrink", WRITE, "Shrink a persistent volume")
            .accepts(ShrinkRequest.class)
            .or(409, UNAVAILABLE, schema("Message"))
            .commits();

    public static final Operation<Empty, Void> PAGE_VOLUMES = Operation.get(
                    "/lists/volumes", READ, "List one page of persistent volumes")
            .needs(DECISIONS)
            .with(ListApi.PAGING)
            .with(
                    Parameter.text("role", "A role, with its sub-roles."),
                    Parameter.text("workload", "A workload ID."),
                    Parameter.text("agentId", "An agent ID."))
            .returns(schema("VolumePage"));

    public static final Operation<VolumeRestoreRequest, Empty> RESTORE_VOLUMES = Operation.post(
                    "/volumes/restore", WRITE, "Give kept or unowned volumes to a service of their role")
            .accepts(VolumeRestoreRequest.class, IDS_BYTES_MAX)
            .commits();

    public static final Operation<VolumeDestroyRequest, Empty> DESTROY_KEPT_VOLUMES = Operation.post(
                    "/volumes/destroy", WRITE, "Destroy kept or unowned volumes; their data is kept for 24 hours")
            .accepts(VolumeDestroyRequest.class, IDS_BYTES_MAX)
            .commits();

    public static final Operation<VolumeAdoptRequest, AdoptedVolumes> ADOPT_VOLUMES = Operation.post(
                    "/volumes/adopt",
                    WRITE,
                    "Turn a service's persistent volumes into named ones, with a rolling restart")
            .accepts(VolumeAdoptRequest.class)
            .commits(AdoptedVolumes.class);

    public record VolumeAdoptRequest(
            @Field(expected = "the ID of a service") String workload) {}

    public record AdoptedVolumes(
            String workload,
            String role,

            @Field("The new names. Each exists once its instance has stopped.")
            List<String> volumes,

            @Field("Always true.") boolean snapshots) {}

    public record ResourcesRequest(
            @Field(schema = "MesosResource", expected = RESOURCES)
            List<JsonNode> resources) {}

    public record VolumesRequest(
            @Field(schema = "MesosResource", expected = RESOURCES)
            List<JsonNode> volumes) {}

    public record GrowRequest(
            @Field(value = "In MiB.", expected = MIB) double addition,

            @Field(schema = "MesosResource", expected = VOLUME)
            JsonNode volume) {}

    public record ShrinkRequest(
            @Field(value = "In MiB.", expected = MIB) double subtraction,

            @Field(schema = "MesosResource", expected = VOLUME)
            JsonNode volume) {}

    public record VolumeRestoreRequest(
            @Field(expected = IDS) List<String> volumes,

            @Field(
                    value = "If it does not exist, it gets the volumes when it is created.",
                    expected = "the ID of a service")
            String workload) {}

    public record VolumeDestroyRequest(
            @Field(expected = IDS) List<String> volumes) {}

    private VolumeApi() {}
}
