package io.moorage.api;

import java.util.List;

/** A group of machines that undergo maintenance together, as in Mesos' {@code maintenance.Window}. */
@Experimental
public record MaintenanceWindow(List<MachineId> machines, Unavailability unavailability) {
    public MaintenanceWindow {
        machines = List.copyOf(machines);
        if (machines.isEmpty()) {
            throw new IllegalArgumentException("A maintenance window must list at least one machine.");
        }
    }
}
