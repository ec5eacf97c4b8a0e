package io.moorage.spark;

import io.moorage.driver.SparkProtection;
import java.util.List;
import org.apache.spark.SparkContext;
import org.apache.spark.network.server.TransportServerBootstrap;
import org.apache.spark.scheduler.ExternalClusterManager;
import org.apache.spark.scheduler.SchedulerBackend;
import org.apache.spark.scheduler.TaskScheduler;
import org.apache.spark.scheduler.TaskSchedulerImpl;

/** The service that Spark loads for {@code --master spark+moorage://HOST:PORT}. */
public final class MoorageCluster implements ExternalClusterManager {
    /** Begins with "spark" because spark-submit rejects masters that it does not recognize. */
    static final String SCHEME = "spark+moorage://";

    @Override
    public boolean canCreate(String master) {
        return master.startsWith(SCHEME);
    }

    @Override
    public TaskScheduler createTaskScheduler(SparkContext context, String master) {
        if (context.version().matches("[23]\\..*")) {
            throw new IllegalArgumentException(
                    "Cannot use %s with Spark %s: it needs Spark 4. Use mesos:// with 'moor classpath mesos'."
                            .formatted(SCHEME, context.version()));
        }
        // Cluster mode does not pass the property on to its driver.
        if (DriverLease.of(context.conf()).isPresent()) {
            throw new IllegalArgumentException(
                    "Cannot use '%s' in client mode. Submit with '--deploy-mode cluster'.".formatted(DriverLease.NAME));
        }
        if (new ApplicationConfig(context.conf()).protect()) {
            var unused = SparkProtection.apply(
                    context.env(),
                    UiPasswordFilter.class.getName(),
                    List.<TransportServerBootstrap>of(FileServerGuard::new));
        }
        return new TaskSchedulerImpl(context);
    }

    @Override
    public SchedulerBackend createSchedulerBackend(SparkContext context, String master, TaskScheduler scheduler) {
        return new MoorageBackend((TaskSchedulerImpl) scheduler, context, master.substring(SCHEME.length()));
    }

    @Override
    public void initialize(TaskScheduler scheduler, SchedulerBackend backend) {
        ((TaskSchedulerImpl) scheduler).initialize(backend);
    }
}
