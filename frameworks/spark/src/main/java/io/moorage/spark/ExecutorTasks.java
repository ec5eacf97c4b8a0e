package io.moorage.spark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.mesos.Protos.CommandInfo;
import org.apache.mesos.Protos.ContainerInfo;
import org.apache.mesos.Protos.Environment;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Secret;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.protobuf.ByteString;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.rpc.RpcEndpointAddress;
import org.apache.spark.scheduler.cluster.CoarseGrainedSchedulerBackend;
import org.apache.spark.util.Utils;
import scala.jdk.javaapi.CollectionConverters;

/** The command, environment and container of an application's executors. */
final class ExecutorTasks {
    /**
     * Resolves the paths that only the agent or image knows. Skipping bin/spark-class saves starting a second JVM.
     *
     * <p>The first argument is the agent's host name. Spark cannot listen on one that does not resolve, such as that of a
     * pool's local machine, and then uses the agent's address.
     *
     * <p>Only the JVM may get SIGTERM: a Python worker that died before the JVM began to shut down would count as a failed
     * task. The JVM therefore runs in a session that the agent spares, and the shell forwards the signal. With a stop timeout,
     * the shell sends the null signal instead, and the driver decommissions the executor.
     */
    private static final String SCRIPT = """
            export SPARK_HOME="${SPARK_HOME:-/opt/spark}" SPARK_LOCAL_DIRS="${SPARK_LOCAL_DIRS:-$MESOS_SANDBOX}"
            if [ ! -d "$SPARK_HOME/jars" ]; then
              echo "Cannot find Spark in '$SPARK_HOME'. Install it there or set spark.moorage.executor.home." >&2
              exit 1
            fi
            host=$1
            shift
            getent ahosts "$host" >/dev/null 2>&1 || [ $? != 2 ] || host=${MOORAGE_HOST_IP:-$host}
            java=$JAVA_HOME/bin/java
            [ -x "$java" ] || java=java
            path=${SPARK_EXECUTOR_CLASSPATH:+$SPARK_EXECUTOR_CLASSPATH:}$SPARK_HOME/conf:$SPARK_HOME/jars/*
            path=$path${HADOOP_CONF_DIR:+:$HADOOP_CONF_DIR}${SPARK_DIST_CLASSPATH:+:$SPARK_DIST_CLASSPATH}
            $(command -v setsid) "$java" -cp "$path" "$@" --hostname "$host" &
            jvm=$!
            trap 'signalled=1; kill -s "${MOORAGE_SPARK_STOP_SIGNAL:-TERM}" $jvm' TERM
            trap signalled=1 USR2
            while signalled=; wait $jvm; status=$?; [ -n "$signalled" ]; do :; done
            exit $status
            """;

    /**
     * Defaults for executors only, which the application's properties override. In the driver, they would also change how
     * dynamic allocation removes executors. An executor exits only after a round of migration, by default every 30 s.
     */
    private static final List<String> DECOMMISSION_OPTIONS = List.of(
            "-D" + ApplicationConfig.DECOMMISSION + "=true",
            "-Dspark.storage.decommission.enabled=true",
            "-Dspark.storage.decommission.replicationReattemptInterval=1s");

    private static final String AUTH_SECRET = "_SPARK_AUTH_SECRET";

    private final SparkContext context;
    private final ApplicationConfig config;
    private final Optional<ContainerInfo> container;
    private final Optional<Duration> stopTimeout;

    ExecutorTasks(SparkContext context, ApplicationConfig config) {
        this.context = context;
        this.config = config;
        stopTimeout = config.stopTimeout();
        container = config.get("spark.moorage.docker.image")
                .map(image -> DockerContainers.parse(
                        image,
                        config.get("spark.moorage.docker.volumes").orElse(""),
                        config.get("spark.moorage.docker.parameters").orElse("")));
    }

    TaskInfo.Builder task(String executorId, Offer offer) {
        var command =
                CommandInfo.newBuilder().setValue(ShellScript.withArguments(SCRIPT, arguments(executorId, offer)));
        environment().forEach((name, value) -> command.getEnvironmentBuilder().addVariables(variable(name, value)));
        var task = TaskInfo.newBuilder()
                .setName(context.appName() + " " + executorId)
                .setCommand(command);
        container.ifPresent(task::setContainer);
        stopTimeout.ifPresent(
                timeout -> task.getKillPolicyBuilder().getGracePeriodBuilder().setNanoseconds(timeout.toNanos()));
        return task;
    }

    /** The master stores a secret variable encrypted, and no endpoint returns it. */
    private static Environment.Variable variable(String name, String value) {
        var variable = Environment.Variable.newBuilder().setName(name);
        boolean secret = name.equals(AUTH_SECRET) || name.startsWith("_SPARK_SSL_");
        if (!secret || value.isEmpty()) {
            return variable.setValue(value).build();
        }
        variable.setType(Environment.Variable.Type.SECRET)
                .getSecretBuilder()
                .setType(Secret.Type.VALUE)
                .getValueBuilder()
                .setData(ByteString.copyFromUtf8(value));
        return variable.build();
    }

    private List<String> arguments(String executorId, Offer offer) {
        var conf = context.conf();
        var appId = offer.getFrameworkId().getValue();
        var arguments = new ArrayList<>(List.of(offer.getHostname(), "-Xmx" + config.heapMib() + "m"));
        if (config.elastic() || stopTimeout.isPresent()) {
            arguments.addAll(DECOMMISSION_OPTIONS);
        }
        // Spark has already merged its module options and spark.executor.defaultJavaOptions into this property.
        var options = Utils.substituteAppNExecIds(conf.get("spark.executor.extraJavaOptions", ""), appId, executorId);
        arguments.addAll(CollectionConverters.asJava(Utils.splitCommandString(options)));
        // Utils.sparkJavaOpts does this too, but its signature differs between Spark 4 releases.
        for (var property : conf.getAll()) {
            if (SparkConf.isExecutorStartupConf(property._1())) {
                arguments.add("-D" + property._1() + "=" + property._2());
            }
        }
        var driver = new RpcEndpointAddress(
                conf.get("spark.driver.host"),
                conf.getInt("spark.driver.port", 0),
                CoarseGrainedSchedulerBackend.ENDPOINT_NAME());
        arguments.add("org.apache.spark.executor.CoarseGrainedExecutorBackend");
        arguments.addAll(List.of("--driver-url", driver.toString(), "--app-id", appId, "--executor-id", executorId));
        arguments.addAll(List.of("--cores", Integer.toString(config.cores())));
        return arguments;
    }

    private Map<String, String> environment() {
        var environment = new TreeMap<>(Map.of("MOORAGE_SIGTERM", "session"));
        if (stopTimeout.isPresent()) {
            environment.put("MOORAGE_SPARK_STOP_SIGNAL", "0");
        }
        if (container.isEmpty()) {
            // The agent's own runtime may be too new for Spark, or lack modules that it needs.
            environment.put("JAVA_HOME", System.getProperty("java.home"));
            if (context.getSparkHome().isDefined()) {
                environment.put("SPARK_HOME", context.getSparkHome().get());
            }
        }
        config.get("spark.moorage.executor.home").ifPresent(home -> environment.put("SPARK_HOME", home));
        config.get("spark.local.dir").ifPresent(paths -> environment.put("SPARK_LOCAL_DIRS", paths));
        config.get("spark.executor.extraClassPath")
                .ifPresent(path -> environment.put("SPARK_EXECUTOR_CLASSPATH", path));
        config.get("spark.executor.extraLibraryPath").ifPresent(path -> environment.put("LD_LIBRARY_PATH", path));
        var security = context.env().securityManager();
        if (security.isAuthenticationEnabled()) {
            environment.put(AUTH_SECRET, security.getSecretKey());
        }
        environment.putAll(CollectionConverters.asJava(security.getEnvironmentForSslRpcPasswords()));
        environment.putAll(CollectionConverters.asJava(context.executorEnvs()));
        return environment;
    }
}
