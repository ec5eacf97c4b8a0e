package io.moorage.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.FrameworkInfo.Capability;
import org.apache.spark.SparkConf;
import org.apache.spark.scheduler.cluster.SchedulerBackendUtils;
import scala.Option;

/** The Spark properties that describe the framework and the number and size of its executors. */
final class ApplicationConfig {
    static final String ELASTIC_LABEL = "moorage.tasks.elastic";
    static final String DECOMMISSION = "spark.decommission.enabled";
    static final String DRIVER_ENV = "spark.moorage.driverEnv.";
    /** Set only by cluster mode, to a {@link DriverAttempt}. */
    static final String DRIVER_ATTEMPT = "spark.moorage.driver.attempt";

    private static final String PREFIX = "spark.moorage.";
    private static final List<String> KEYS = List.of(
            "role",
            "user",
            "principal",
            "secretFile",
            "connectTimeout",
            "failoverTimeout",
            "elastic",
            "protect",
            "ui.passwordFile",
            "executor.home",
            "executor.revocable",
            "executor.revocableDemand",
            "executor.interruptible",
            "executor.remoteRegions",
            "executor.stopTimeout",
            "driver.lease",
            "driver.leaseTimeout",
            "driver.tokenSecret",
            "driver.propertiesSecret",
            "docker.image",
            "docker.volumes",
            "docker.parameters");
    private static final int EXECUTORS_DEFAULT = 2;
    private static final Duration STOP_TIMEOUT_MAX = Duration.ofHours(1);

    private final SparkConf conf;

    ApplicationConfig(SparkConf conf) {
        this.conf = conf;
        for (var property : conf.getAllWithPrefix(PREFIX)) {
            var key = PREFIX + property._1();
            if (!KEYS.contains(property._1()) && !key.startsWith(DRIVER_ENV) && !key.equals(DRIVER_ATTEMPT)) {
                throw new IllegalArgumentException("Unknown property '%s%s'. The names under this prefix are %s."
                        .formatted(PREFIX, property._1(), KEYS));
            }
        }
        if (conf.getAllWithPrefix("spark.executor.resource.").length > 0) {
            throw new IllegalArgumentException(
                    "Cannot use 'spark.executor.resource.*': executors can request only CPUs and memory.");
        }
    }

    Optional<String> get(String key) {
        return Optional.of(conf.get(key, "")).filter(value -> !value.isBlank());
    }

    FrameworkInfo framework(Option<String> webUi) {
        var framework = FrameworkInfo.newBuilder()
                .setName(conf.get("spark.app.name"))
                .setUser(get("spark.moorage.user").orElse(""))
                .addRoles(get("spark.moorage.role").orElse("*"))
                .setCheckpoint(true)
                .setFailoverTimeout((double) conf.getTimeAsSeconds("spark.moorage.failoverTimeout", "10m"))
                .addCapabilities(Capability.newBuilder().setType(Capability.Type.MULTI_ROLE))
                .addCapabilities(Capability.newBuilder().setType(Capability.Type.RESERVATION_REFINEMENT));
        get("spark.moorage.principal").ifPresent(framework::setPrincipal);
        if (revocable()) {
            framework.addCapabilities(Capability.newBuilder().setType(Capability.Type.REVOCABLE_RESOURCES));
            label(framework, "moorage.offers.revocable", "idle-only");
        }
        if (flag("executor.revocableDemand", false) || !revocable()) {
            label(framework, "moorage.demand", "true");
        }
        if (stopTimeout().isPresent()) {
            framework.addCapabilities(Capability.newBuilder().setType(Capability.Type.TASK_KILLING_STATE));
        }
        if (flag("executor.interruptible", false)) {
            label(framework, "moorage.machines.interruptible", "true");
        }
        if (flag("executor.remoteRegions", false)) {
            framework.addCapabilities(Capability.newBuilder().setType(Capability.Type.REGION_AWARE));
        }
        get(DRIVER_ATTEMPT).ifPresent(attempt -> label(framework, DriverAttempt.LABEL, attempt));
        if (elastic()) {
            label(framework, ELASTIC_LABEL, "true");
        }
        if (webUi.isDefined()) {
            framework.setWebuiUrl(webUi.get());
        }
        return framework.build();
    }

    private static void label(FrameworkInfo.Builder framework, String key, String value) {
        framework.getLabelsBuilder().addLabelsBuilder().setKey(key).setValue(value);
    }

    /** The secret comes from a file because Spark sends all properties to the executors. */
    Optional<Credential> credential() {
        return get("spark.moorage.secretFile").map(file -> {
            var principal = get("spark.moorage.principal")
                    .orElseThrow(() -> new IllegalArgumentException(
                            "Cannot use 'spark.moorage.secretFile' without 'spark.moorage.principal'."));
            try {
                return Credential.newBuilder()
                        .setPrincipal(principal)
                        .setSecret(Files.readString(Path.of(file)).strip())
                        .build();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read 'spark.moorage.secretFile': " + e, e);
            }
        });
    }

    /** Returns whether the application is protected with a secret and a password. */
    boolean protect() {
        return flag("protect", true);
    }

    /** Returns whether executors run on revocable resources. */
    boolean revocable() {
        return flag("executor.revocable", false);
    }

    /** Returns whether the application gives up executors for other work. */
    boolean elastic() {
        boolean able = !revocable() && conf.getBoolean(DECOMMISSION, true);
        boolean fixed = !dynamic() && conf.contains("spark.executor.instances");
        boolean elastic = flag("elastic", able && !fixed);
        if (elastic && !able) {
            throw new IllegalArgumentException("Cannot use '%selastic=true' with revocable executors or '%s=false'."
                    .formatted(PREFIX, DECOMMISSION));
        }
        return elastic;
    }

    /** Returns how long an executor that Moorage stops may finish its tasks and move its data; empty if it exits at once. */
    Optional<Duration> stopTimeout() {
        var key = PREFIX + "executor.stopTimeout";
        var timeout = get(key).map(value -> Duration.ofSeconds(conf.getTimeAsSeconds(key)));
        if (timeout.filter(time -> time.toSeconds() < 1 || time.compareTo(STOP_TIMEOUT_MAX) > 0)
                .isPresent()) {
            throw new IllegalArgumentException(
                    "Property '%s' must be between 1s and 1h; got '%s'.".formatted(key, conf.get(key)));
        }
        if (timeout.isPresent() && (revocable() || !conf.getBoolean(DECOMMISSION, true))) {
            throw new IllegalArgumentException(
                    "Cannot use '%s' with revocable executors or '%s=false'.".formatted(key, DECOMMISSION));
        }
        return timeout;
    }

    /** Returns the number of executors that an elastic application never gives up. */
    int executorsMin() {
        return dynamic() ? conf.getInt("spark.dynamicAllocation.minExecutors", 0) : 0;
    }

    int tasksPerExecutor() {
        return (int) Math.max(1, cores() / conf.getDouble("spark.task.cpus", 1));
    }

    private boolean dynamic() {
        return conf.getBoolean("spark.dynamicAllocation.enabled", false);
    }

    private boolean flag(String name, boolean byDefault) {
        var value = get(PREFIX + name).orElse(Boolean.toString(byDefault)).strip();
        if (!value.matches("(?i)true|false")) {
            throw new IllegalArgumentException(
                    "Property '%s%s' must be true or false; got '%s'.".formatted(PREFIX, name, value));
        }
        return Boolean.parseBoolean(value);
    }

    long connectSeconds() {
        return conf.getTimeAsSeconds("spark.moorage.connectTimeout", "60s");
    }

    Optional<Integer> failuresMax() {
        return get("spark.executor.maxNumFailures").map(Integer::valueOf);
    }

    int initialExecutors() {
        int byDefault = conf.contains("spark.cores.max") ? executorsMax() : EXECUTORS_DEFAULT;
        return Math.min(executorsMax(), SchedulerBackendUtils.getInitialTargetExecutorNumber(conf, byDefault));
    }

    int executorsMax() {
        return conf.getInt("spark.cores.max", Integer.MAX_VALUE) / cores();
    }

    int cores() {
        return conf.getInt("spark.executor.cores", 1);
    }

    long heapMib() {
        return mib("spark.executor.memory", 1024);
    }

    /** Returns CPUs and MiB of memory, which is the sum that Spark also requests on YARN and Kubernetes. */
    Map<String, Long> executorResources() {
        long offHeap = conf.getBoolean("spark.memory.offHeap.enabled", false)
                ? conf.getSizeAsBytes("spark.memory.offHeap.size", 0) >> 20
                : 0;
        return Map.of(
                "cpus",
                (long) cores(),
                "mem",
                withOverheadMib("spark.executor.") + offHeap + mib("spark.executor.pyspark.memory", 0));
    }

    int driverCores() {
        return conf.getInt("spark.driver.cores", 1);
    }

    long driverMib() {
        return withOverheadMib("spark.driver.");
    }

    private long withOverheadMib(String process) {
        long heap = mib(process + "memory", 1024);
        long proportional = (long) (heap * conf.getDouble(process + "memoryOverheadFactor", 0.1));
        return heap + mib(process + "memoryOverhead", Math.max(proportional, mib(process + "minMemoryOverhead", 384)));
    }

    private long mib(String key, long byDefault) {
        return conf.getSizeAsMb(key, byDefault + "m");
    }
}
