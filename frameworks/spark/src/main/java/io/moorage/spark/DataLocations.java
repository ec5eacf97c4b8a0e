package io.moorage.spark;

import java.util.HashSet;
import java.util.Set;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import scala.jdk.javaapi.CollectionConverters;

/** The executors that hold data, according to the driver. */
final class DataLocations {
    private DataLocations() {}

    static Set<String> executors(SparkEnv env, boolean withShuffleFiles) {
        var executors = new HashSet<String>();
        for (var status : env.blockManager().master().getStorageStatus()) {
            if (!status.rddBlocks().isEmpty()) {
                executors.add(status.blockManagerId().executorId());
            }
        }
        if (withShuffleFiles) {
            var shuffles = ((MapOutputTrackerMaster) env.mapOutputTracker()).shuffleStatuses();
            for (var shuffle : CollectionConverters.asJava(shuffles.values())) {
                shuffle.withMapStatuses(outputs -> {
                    for (var output : outputs) {
                        if (output != null) {
                            executors.add(output.location().executorId());
                        }
                    }
                    return executors;
                });
            }
        }
        return executors;
    }
}
