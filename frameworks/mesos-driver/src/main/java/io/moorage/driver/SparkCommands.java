package io.moorage.driver;

import java.util.regex.Pattern;
import org.apache.mesos.Protos.CommandInfo;
import org.apache.mesos.Protos.TaskInfo;

/**
 * Two corrections to the commands with which Spark 2 and 3 start executors, and their dispatcher starts drivers.
 *
 * <p>Unlike Mesos, an agent sets {@code JAVA_HOME} to its own runtime, which is too new for these Spark versions. Their
 * tasks use the scheduler's installation instead if the agent's host has it, or else {@code java} on the path.
 *
 * <p>The dispatcher of Spark 3.5 writes {@code --driver-cores 1.0}, which its own spark-submit rejects as not an integer.
 */
final class SparkCommands {
    private static final Pattern EXECUTOR = Pattern.compile("bin/spark-class\"? org\\.apache\\.spark\\.executor\\.");
    private static final Pattern DRIVER = Pattern.compile(
            "(bin/spark-submit --name .*? --master \\S+ --driver-cores \\d+)\\.0( --driver-memory )", Pattern.DOTALL);

    private SparkCommands() {}

    /** Returns whether the task is an executor that gets no secret, and so accepts anyone's connections. */
    static boolean isOpenExecutor(TaskInfo task) {
        return EXECUTOR.matcher(task.getCommand().getValue()).find()
                && task.getCommand().getEnvironment().getVariablesList().stream()
                        .noneMatch(variable -> variable.getName().startsWith("_SPARK_AUTH_SECRET"));
    }

    static TaskInfo applyTo(TaskInfo task, String javaHome) {
        CommandInfo command = task.getCommand();
        String line = command.getValue();
        if (!command.getShell()
                || !(EXECUTOR.matcher(line).find() || DRIVER.matcher(line).find())) {
            return task;
        }
        line = DRIVER.matcher(line).replaceFirst("$1$2");
        if (!task.getContainer().hasDocker()
                && !task.getContainer().getMesos().hasImage()
                && command.getEnvironment().getVariablesList().stream()
                        .noneMatch(variable -> variable.getName().equals("JAVA_HOME"))) {
            line = "export JAVA_HOME='" + javaHome.replace("'", "'\\''")
                    + "'; [ -x \"$JAVA_HOME/bin/java\" ] || unset JAVA_HOME; " + line;
        }
        return task.toBuilder().setCommand(command.toBuilder().setValue(line)).build();
    }
}
