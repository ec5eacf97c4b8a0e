package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Reservations and persistent volumes. */
public final class VolumeApi {
    public static final Operation<Void, Empty> RESERVE = Operation.post(
                    "/agents/{agentId}/reserve", WRITE, "Reserve resources for a role")
            .accepts(schema("ResourcesRequest"))
            .commits();

    public static final Operation<Void, Empty> UNRESERVE = Operation.post(
                    "/agents/{agentId}/unreserve", WRITE, "Release a reservation")
            .accepts(schema("ResourcesRequest"))
            .commits();

    public static final Operation<Void, Empty> CREATE_VOLUMES = Operation.post(
                    "/agents/{agentId}/volumes/create", WRITE, "Create persistent volumes")
            .accepts(schema("VolumesRequest"))
            .commits();

    public static final Operation<Void, Empty> DESTROY_VOLUMES = Operation.post(
                    "/agents/{agentId}/volumes/destroy", WRITE, "Delete persistent volumes and their data")
            .accepts(schema("VolumesRequest"))
            .commits();

    public static final Operation<Void, Empty> GROW_VOLUME = Operation.post(
                    "/agents/{agentId}/volumes/grow", WRITE, "Grow a persistent volume")
            .accepts(schema("GrowRequest"))
            .commits();

    public static final Operation<Void, Empty> SHRINK_VOLUME = Operation.post(
                    "/agents/{agentId}/volumes/shrink", WRITE, "Shrink a persistent volume")
            .accepts(schema("ShrinkRequest"))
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

    public static final Operation<Void, Empty> RESTORE_VOLUMES = Operation.post(
                    "/volumes/restore", WRITE, "Give kept or unowned volumes to an app or pod of their role")
            .accepts(schema("VolumeRestoreRequest"))
            .commits();

    public static final Operation<Void, Empty> DESTROY_KEPT_VOLUMES = Operation.post(
                    "/volumes/destroy", WRITE, "Delete kept or unowned volumes and their data")
            .accepts(schema("VolumeDestroyRequest"))
            .commits();

    private VolumeApi() {}
}
