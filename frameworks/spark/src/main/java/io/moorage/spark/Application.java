package io.moorage.spark;

import java.util.Set;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.TaskInfo;

/** The Spark application, as its {@link ExecutorScheduler} sees it. */
interface Application {
    void registered(String frameworkId);

    /** Returns whether Spark has excluded a host after task failures. */
    boolean excludes(String hostname);

    /** Returns an executor's task, without IDs and resources. */
    TaskInfo.Builder task(String executorId, Offer offer);

    /** Returns the executors with cached blocks or, while jobs run, with shuffle files. */
    Set<String> executorsWithData();

    /** Stops an idle executor at once, or lets a busy one finish its tasks and migrate its data. */
    void retire(String executorId, boolean idle);

    /** Lets an executor that its agent is stopping finish its tasks and migrate its data. Does not block. */
    void evacuate(String executorId);

    void executorExited(String executorId, boolean failed, String reason);

    /** Fails the running jobs and stops the application. */
    void fail(String message);
}
