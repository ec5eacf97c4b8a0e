package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;

/**
 * The scalar resources of one task.
 *
 * @param cpus the CPUs in cores
 * @param mem the memory in MiB
 * @param disk the disk space in MiB
 */
@Experimental(since = "0.1")
public record Sizes(double cpus, double mem, double disk) {
    public Resources toResources() {
        return Resources.of(cpus, mem, disk);
    }
}
