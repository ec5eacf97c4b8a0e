package io.moorage.api;

/** The maintenance state of a machine, as in Mesos' {@code MachineInfo.Mode}. */
@Experimental
public enum MachineMode {
    /** No maintenance is scheduled. */
    UP,
    /** Maintenance is scheduled. Frameworks should vacate the machine before its window starts. */
    DRAINING,
    /** An operator has taken the machine down. Its agents cannot register. */
    DOWN
}
