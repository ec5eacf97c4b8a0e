package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.mesos.Protos.CommandInfo;
import org.apache.mesos.Protos.Environment;
import org.apache.mesos.Protos.TaskInfo;

/**
 * Corrections to the commands with which Spark 2 and 3 start executors, and their dispatcher starts drivers.
 *
 * <p>Unlike Mesos, an agent sets {@code JAVA_HOME} to its own runtime, which is too new for these Spark versions. Their
 * tasks use the scheduler's installation instead if the agent's host has it, or else {@code java} on the path.
 *
 * <p>The dispatcher of Spark 3.5 writes {@code --driver-cores 1.0}, which its own spark-submit rejects as not an integer.
 *
 * <p>Spark passes neither {@code spark.authenticate} nor its secret to executors on Mesos.
 */
final class SparkCommands {
    private static final Pattern EXECUTOR = Pattern.compile("bin/spark-class\"? org\\.apache\\.spark\\.executor\\.");
    private static final Pattern DRIVER = Pattern.compile(
            "(bin/spark-submit --name .*? --master \\S+ --driver-cores \\d+)\\.0( --driver-memory )", Pattern.DOTALL);

    private static final String AUTH_SECRET = "_SPARK_AUTH_SECRET";

    private SparkCommands() {}

    static TaskInfo applyTo(TaskInfo task, String javaHome, Optional<String> secret) {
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
        CommandInfo.Builder changed = command.toBuilder();
        if (secret.isPresent()) {
            line = "export SPARK_EXECUTOR_OPTS=\"$SPARK_EXECUTOR_OPTS -Dspark.authenticate=true\"; " + line;
            if (command.getEnvironment().getVariablesList().stream()
                    .noneMatch(variable -> variable.getName().equals(AUTH_SECRET))) {
                changed.getEnvironmentBuilder().addVariables(secretVariable(secret.get()));
            }
        }
        return task.toBuilder().setCommand(changed.setValue(line)).build();
    }

    /** The master stores a secret variable encrypted, and no endpoint returns it. */
    private static Environment.Variable secretVariable(String value) {
        // Secret{type: VALUE, value{data}}. The setter of the data would link this class to one packaging of protobuf.
        ProtoWriter secret =
                new ProtoWriter().number(1, 2).message(3, new ProtoWriter().bytes(1, value.getBytes(UTF_8)));
        try {
            return Environment.Variable.parseFrom(new ByteArrayInputStream(new ProtoWriter()
                    .bytes(1, AUTH_SECRET.getBytes(UTF_8))
                    .number(3, 2)
                    .message(4, secret)
                    .toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
