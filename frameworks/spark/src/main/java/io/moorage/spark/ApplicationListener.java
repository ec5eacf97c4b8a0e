package io.moorage.spark;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.mesos.SchedulerDriver;
import org.apache.spark.Resubmitted$;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.scheduler.SparkListenerJobEnd;
import org.apache.spark.scheduler.SparkListenerJobStart;
import org.apache.spark.scheduler.SparkListenerStageCompleted;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.scheduler.SparkListenerTaskStart;

/** The listener that passes Spark's events to the {@link ExecutorScheduler} and its {@link Activity}. */
final class ApplicationListener extends SparkListener {
    private final ExecutorScheduler executors;
    private final Activity activity;
    private final SchedulerDriver driver;

    ApplicationListener(ExecutorScheduler executors, Activity activity, SchedulerDriver driver) {
        this.executors = executors;
        this.activity = activity;
        this.driver = driver;
    }

    @Override
    public void onExecutorAdded(SparkListenerExecutorAdded event) {
        activity.executorAdded(event.executorId());
        executors.connected(event.executorId());
    }

    /** Spark often notices a dead host before the master does, so the replacement can start early. */
    @Override
    public void onExecutorRemoved(SparkListenerExecutorRemoved event) {
        activity.executorRemoved(event.executorId());
        executors.kill(driver, event.executorId());
    }

    @Override
    public void onJobStart(SparkListenerJobStart event) {
        activity.jobStarted(event.jobId());
    }

    @Override
    public void onJobEnd(SparkListenerJobEnd event) {
        activity.jobEnded(event.jobId());
        CompletableFuture.delayedExecutor(Activity.IDLE_AFTER.toMillis() + 1, TimeUnit.MILLISECONDS)
                .execute(() -> executors.updateDemand(driver));
    }

    @Override
    public void onStageSubmitted(SparkListenerStageSubmitted event) {
        activity.stageStarted(event.stageInfo().stageId(), event.stageInfo().numTasks());
        executors.updateDemand(driver);
    }

    @Override
    public void onStageCompleted(SparkListenerStageCompleted event) {
        activity.stageEnded(event.stageInfo().stageId());
    }

    @Override
    public void onTaskStart(SparkListenerTaskStart event) {
        activity.taskStarted(event.taskInfo().executorId(), event.taskInfo().taskId());
    }

    @Override
    public void onTaskEnd(SparkListenerTaskEnd event) {
        var task = event.taskInfo();
        int unfinishedChange = 0;
        if (event.reason() instanceof Resubmitted$) {
            unfinishedChange = 1;
        } else if (task.successful()) {
            unfinishedChange = -1;
            executors.madeProgress();
        }
        activity.taskEnded(task.executorId(), task.taskId(), event.stageId(), unfinishedChange);
    }
}
