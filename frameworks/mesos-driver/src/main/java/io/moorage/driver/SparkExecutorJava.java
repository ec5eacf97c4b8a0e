package io.moorage.driver;

import java.util.regex.Pattern;
import org.apache.mesos.Protos.CommandInfo;
import org.apache.mesos.Protos.TaskInfo;

/**
 * The default Java installation of Spark 2 and 3 executors.
 *
 * <p>Unlike Mesos, an agent sets {@code JAVA_HOME} to its own runtime, which is too new for these Spark versions. Their
 * executors use the Spark driver's installation instead if the agent's host has it, or else {@code java} on the path.
 */
final class SparkExecutorJava {
    private static final Pattern EXECUTOR = Pattern.compile("bin/spark-class\"? org\\.apache\\.spark\\.executor\\.");

    private SparkExecutorJava() {}

    static TaskInfo applyTo(TaskInfo task, String javaHome) {
        CommandInfo command = task.getCommand();
        if (!command.getShell()
                || !EXECUTOR.matcher(command.getValue()).find()
                || task.getContainer().hasDocker()
                || command.getEnvironment().getVariablesList().stream()
                        .anyMatch(variable -> variable.getName().equals("JAVA_HOME"))) {
            return task;
        }
        String prefix = "export JAVA_HOME='" + javaHome.replace("'", "'\\''")
                + "'; [ -x \"$JAVA_HOME/bin/java\" ] || unset JAVA_HOME; ";
        return task.toBuilder()
                .setCommand(command.toBuilder().setValue(prefix + command.getValue()))
                .build();
    }
}
