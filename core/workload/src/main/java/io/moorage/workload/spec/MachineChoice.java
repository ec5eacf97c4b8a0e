package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.workload.json.Cursor;
import java.util.Map;

/**
 * The machines that a workload may use besides the dependable ones in the masters' region.
 *
 * <p>To support these fields, a framework needs the capability REGION_AWARE and the label
 * {@code MachineLabels.INTERRUPTIBLE}. It matches offers with
 * {@code HomeRegion.decider}, and passes that region to {@code ShapeBuilder.from} and
 * {@code GangPlacer.keepInOneRegion}.
 *
 * @param remoteRegions whether it may run in other regions; see {@link HomeRegion}
 * @param interruptible whether it may run on machines that their provider can take back
 * @param spanRegions whether the tasks of a gang or engine may be in several regions at once, which implies {@code remoteRegions}
 */
@Experimental
public record MachineChoice(boolean remoteRegions, boolean interruptible, boolean spanRegions) {
    public static final MachineChoice DEFAULT = new MachineChoice(false, false, false);

    public static final String REMOTE_REGIONS = "remoteRegions";
    public static final String INTERRUPTIBLE = "interruptible";
    static final String SPAN_REGIONS = "spanRegions";

    public MachineChoice {
        remoteRegions |= spanRegions;
    }

    /** Reads the fields {@code remoteRegions} and {@code interruptible} of a workload. */
    public static MachineChoice read(Cursor workload) {
        return new MachineChoice(workload.bool(REMOTE_REGIONS, false), workload.bool(INTERRUPTIBLE, false), false);
    }

    /** Writes the fields that are set. */
    public void write(ObjectNode workload) {
        if (remoteRegions) {
            workload.put(REMOTE_REGIONS, true);
        }
        if (interruptible) {
            workload.put(INTERRUPTIBLE, true);
        }
    }

    /** Returns whether a location from {@link TaskCandidate#place} is on an interruptible machine. */
    public static boolean onInterruptible(Map<String, String> location) {
        return location.containsKey(MachineAttributes.INTERRUPTIBLE);
    }

    /** Returns whether the task at this location was lost because its interruptible machine was drained or is gone. */
    public static boolean interrupted(Map<String, String> location, TaskStatus status) {
        return onInterruptible(location) && (status.drained() || status.state() == TaskState.TASK_GONE_BY_OPERATOR);
    }
}
