package io.moorage.spark;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The definition of the batch job that runs a submission's driver, as spark-submit in client mode. */
final class DriverJob {
    /** The most that a batch job allows. */
    static final int ATTEMPTS = 100;

    private static final String RETENTION = "1d";
    /** An unsupervised driver cannot be replaced, so its agent gets time to return. */
    private static final String UNREACHABLE_TIMEOUT = "5m";

    private static final String TOKEN_SECRET = "spark.moorage.driver.tokenSecret";
    private static final String PROPERTIES_SECRET = "spark.moorage.driver.propertiesSecret";
    private static final String SECRET_FILE = "spark.moorage.secretFile";
    private static final String CLASS_PATH = "spark.driver.extraClassPath";
    private static final Pattern SENSITIVE =
            Pattern.compile("(?i).*(secret|password|token|(secret|access)[._]?key|\\.account\\.key\\..*)");
    /** These describe the submitting process, or are set for each attempt. */
    private static final Set<String> NOT_COPIED = Set.of(
            "spark.submit.deployMode",
            "spark.driver.host",
            "spark.driver.bindAddress",
            ApplicationConfig.DRIVER_ATTEMPT,
            DriverLease.NAME,
            DriverLease.TIMEOUT,
            SECRET_FILE,
            TOKEN_SECRET,
            PROPERTIES_SECRET);

    /** The task's own JAVA_HOME is the last choice, because it may be the agent's trimmed runtime. */
    private static final String SCRIPT = """
            java_home=$1 jar=$2 class_path=$3
            shift 3
            if [ -x "$java_home/bin/java" ]; then
              export JAVA_HOME="$java_home"
            elif command -v java >/dev/null; then
              unset JAVA_HOME
            fi
            if [ ! -x "$SPARK_HOME/bin/spark-submit" ]; then
              echo "Cannot find Spark in '$SPARK_HOME'. Install it there or set spark.moorage.executor.home." >&2
              exit 1
            fi
            [ -r "$jar" ] || jar=$(moor classpath spark) ||
              echo "Cannot find moorage-spark.jar on this agent. Name it with --driver-class-path." >&2
            exec "$SPARK_HOME/bin/spark-submit" --deploy-mode client --properties-file spark.properties \\
              --driver-class-path "$jar${class_path:+:$class_path}" "$@"
            """;

    private DriverJob() {}

    static ObjectNode of(String id, Submission submission) {
        var config = new ApplicationConfig(submission.conf());
        var arguments = new ArrayList<>(List.of(
                config.get(ApplicationConfig.DRIVER_ENV + "JAVA_HOME")
                        .orElse(submission.host().javaHome()),
                submission.host().jar(),
                config.get(CLASS_PATH).orElse("")));
        arguments.addAll(submission.arguments());
        var lease = DriverLease.of(submission.conf());
        var lock = lease.isPresent() ? DriverLease.LOCK : "";
        var job = JsonNodeFactory.instance
                .objectNode()
                .put("moorage", 1)
                .put("kind", "job")
                .put("id", id)
                .put("command", ShellScript.withArguments(lock + SCRIPT, arguments))
                .put("cpus", config.driverCores())
                .put("mem", config.driverMib() + "MiB")
                .put("stopTimeout", "3s")
                .put("forgetAfter", RETENTION);
        config.get("spark.moorage.role").ifPresent(role -> job.put("role", role));
        config.get("spark.moorage.user").ifPresent(user -> job.put("user", user));
        if (submission.conf().getBoolean("spark.driver.supervise", false)) {
            job.put("lostAfter", "1s")
                    .putObject("retries")
                    .put("count", ATTEMPTS - 1)
                    .put("lost", true);
        } else {
            job.put("lostAfter", UNREACHABLE_TIMEOUT);
        }
        lease.ifPresent(own -> own.addTo(job));
        addEnvironment(job, submission, config);
        addFiles(job, submission, config);
        return job;
    }

    private static void addEnvironment(ObjectNode job, Submission submission, ApplicationConfig config) {
        var environment = job.putObject("env");
        var host = submission.host();
        config.get("spark.moorage.executor.home")
                .or(() -> Optional.ofNullable(host.environment().get("SPARK_HOME")))
                .ifPresent(home -> environment.put("SPARK_HOME", home));
        Optional.ofNullable(host.environment().get("LIBPROCESS_SSL_ENABLED"))
                .ifPresent(value -> environment.put("LIBPROCESS_SSL_ENABLED", value));
        if (!host.authorities().isEmpty()) {
            environment.put("LIBPROCESS_SSL_CA_FILE", "authorities.pem");
            job.withObjectProperty("files").put("authorities.pem", host.authorities());
        }
        for (var variable : submission.conf().getAllWithPrefix(ApplicationConfig.DRIVER_ENV)) {
            environment.put(variable._1(), variable._2());
        }
    }

    /** The agent keeps a file that uses a secret in memory, and only the task's user can read it. */
    private static void addFiles(ObjectNode job, Submission submission, ApplicationConfig config) {
        var files = job.withObjectProperty("files");
        var properties = new StringBuilder(copiedProperties(submission))
                .append("spark.driver.host={{MOORAGE_HOST_IP}}\n")
                .append(ApplicationConfig.DRIVER_ATTEMPT + "=" + DriverAttempt.TEMPLATE + "\n");
        var token = config.get(TOKEN_SECRET);
        if (token.isPresent()) {
            files.put("token", secret(token.get()));
            properties.append(SECRET_FILE + "=token\n");
        } else if (config.get(SECRET_FILE).isPresent()) {
            // The submitter's token may have more rights than everyone who can read the role's secrets.
            throw new IllegalArgumentException(
                    "the driver needs a token too. Store one with 'moor secret set NAME', and set '%s=NAME'."
                            .formatted(TOKEN_SECRET));
        }
        config.get(PROPERTIES_SECRET).ifPresent(name -> properties.append(secret(name)));
        files.put("spark.properties", properties.toString());
    }

    private static String secret(String name) {
        return "{{secret " + name + "}}";
    }

    private static String copiedProperties(Submission submission) {
        if (submission.conf().get("spark.master").matches(".*zk://.*@.*")) {
            throw new IllegalArgumentException(
                    "ZooKeeper's password would be visible in the job's definition. Use a file:// address that all agents have.");
        }
        var lines = new TreeMap<String, String>();
        for (var property : submission.conf().getAll()) {
            var key = property._1();
            if (NOT_COPIED.contains(key)) {
                continue;
            }
            if (SENSITIVE.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "'%s' would be visible in the job's definition. Move it into a secret, and name that in '%s'."
                                .formatted(key, PROPERTIES_SECRET));
            }
            lines.put(key, escape(key) + "=" + escape(property._2()) + "\n");
        }
        return String.join("", lines.values());
    }

    /** Escapes whatever means something in a properties file or in a file template. */
    private static String escape(String text) {
        return text.chars()
                .mapToObj(c ->
                        c > ' ' && c < 127 && "\\{=:#!".indexOf(c) < 0 ? Character.toString(c) : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }
}
