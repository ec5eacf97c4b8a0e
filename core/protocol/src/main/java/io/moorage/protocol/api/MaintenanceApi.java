package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;

/** Maintenance windows, and machines that are down. */
public final class MaintenanceApi {
    public static final Operation<Empty, Void> GET_MAINTENANCE_SCHEDULE = Operation.get(
                    "/maintenance/schedule", READ, "Get the maintenance schedule")
            .needs(DECISIONS)
            .onStandby(COPY)
            .returns(schema("MaintenanceSchedule"));

    public static final Operation<Void, Empty> SET_MAINTENANCE_SCHEDULE = Operation.put(
                    "/maintenance/schedule", WRITE, "Replace the maintenance schedule")
            .accepts(schema("MaintenanceSchedule"))
            .commits();

    public static final Operation<Empty, Void> GET_MAINTENANCE_STATUS = Operation.get(
                    "/maintenance/status", READ, "List the scheduled machines and their agents")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(schema("MaintenanceStatus"));

    public static final Operation<Void, Empty> START_MAINTENANCE = Operation.post(
                    "/maintenance/down", WRITE, "Take machines down for maintenance")
            .accepts(schema("MachineList"))
            .commits();

    public static final Operation<Void, Empty> FINISH_MAINTENANCE = Operation.post(
                    "/maintenance/up", WRITE, "Bring machines back up")
            .accepts(schema("MachineList"))
            .commits();

    private MaintenanceApi() {}
}
