package io.moorage.api;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** All planned maintenance, as in Mesos' {@code maintenance.Schedule}. A machine appears in at most one window. */
@Experimental
public record MaintenanceSchedule(List<MaintenanceWindow> windows) {
    /** The maximum number of machines across all windows. */
    public static final int MACHINES_MAX = 10_000;

    public static final MaintenanceSchedule NONE = new MaintenanceSchedule(List.of());

    public MaintenanceSchedule {
        windows = List.copyOf(windows);
        Set<MachineId> named = new HashSet<>();
        for (var window : windows) {
            for (var machine : window.machines()) {
                if (!named.add(machine)) {
                    throw new IllegalArgumentException(
                            "Machine '%s' is listed more than once. A machine can be in only one window."
                                    .formatted(machine));
                }
            }
        }
        if (named.size() > MACHINES_MAX) {
            throw new IllegalArgumentException("A maintenance schedule must list at most %d machines; got %d."
                    .formatted(MACHINES_MAX, named.size()));
        }
    }
}
