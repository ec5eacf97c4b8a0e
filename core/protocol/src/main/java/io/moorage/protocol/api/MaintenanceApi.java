package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Maintenance windows, and machines that are down. */
public final class MaintenanceApi {
    /** Enough for a schedule with the maximum number of machines. */
    private static final int BYTES_MAX = 4 * 1024 * 1024;

    public static final Operation<Empty, MaintenanceSchedule> GET_MAINTENANCE_SCHEDULE = Operation.get(
                    "/maintenance/schedule", READ, "Get the maintenance schedule")
            .needs(DECISIONS)
            .onStandby(COPY)
            .returns(MaintenanceSchedule.class);

    public static final Operation<MaintenanceSchedule, Empty> SET_MAINTENANCE_SCHEDULE = Operation.put(
                    "/maintenance/schedule", WRITE, "Replace the maintenance schedule")
            .accepts(MaintenanceSchedule.class, BYTES_MAX)
            .commits();

    public static final Operation<Empty, MaintenanceStatus> GET_MAINTENANCE_STATUS = Operation.get(
                    "/maintenance/status", READ, "List the scheduled machines and their agents")
            .needs(TASKS)
            .onStandby(COPY)
            .returns(MaintenanceStatus.class);

    public static final Operation<MachineList, Empty> START_MAINTENANCE = Operation.post(
                    "/maintenance/down", WRITE, "Take machines down for maintenance")
            .accepts(MachineList.class, BYTES_MAX)
            .commits();

    public static final Operation<MachineList, Empty> FINISH_MAINTENANCE = Operation.post(
                    "/maintenance/up", WRITE, "Bring machines back up")
            .accepts(MachineList.class, BYTES_MAX)
            .commits();

    public record Machine(
            @Field(acceptsNull = true) Optional<String> hostname,
            @Field(acceptsNull = true) Optional<String> ip) {}

    public record MachineList(List<Machine> machines) {}

    public record Unavailability(
            Instant start, @Field(acceptsNull = true) Optional<Duration> durationSeconds) {}

    public record MaintenanceWindow(@Field(inline = true) Unavailability time, List<Machine> machines) {}

    public record MaintenanceSchedule(List<MaintenanceWindow> windows) {}

    public record MaintenanceStatus(List<MachineStatus> machines) {}

    public record MachineStatus(
            @Field(inline = true) Machine machine,
            String mode,
            @Field(inline = true) Unavailability time,
            List<MachineAgent> agents) {}

    public record MachineAgent(
            String id, String hostname, boolean connected, int tasks, List<InverseOfferStatus> inverseOffers) {}

    /** A framework's response to the request to leave an agent, and the number of its tasks that remain. */
    public record InverseOfferStatus(
            String frameworkId, String status, Instant at, long tasks, Optional<String> framework) {}

    private MaintenanceApi() {}
}
