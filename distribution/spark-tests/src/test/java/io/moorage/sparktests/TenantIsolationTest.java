package io.moorage.sparktests;

import static io.moorage.sparktests.Application.SUMS;
import static io.moorage.sparktests.TenantHosts.Tenant.BLUE;
import static io.moorage.sparktests.TenantHosts.Tenant.RED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A task of the tenant blue, on another host, uses Spark's clients on the ports of an application of the tenant red. */
@Tag("full")
@Tag("spark")
@Tag("root")
@Tag("hosts")
class TenantIsolationTest {
    private static final Path MANUAL = Path.of("../../docs/workloads/spark.md");
    private static final List<String> TARGETS =
            List.of("configuration", "file", "driver block", "executor block", "upload", "join");
    private static final List<String> UI_PATHS =
            List.of("/jobs/", "/environment/", "/api/v1/applications", "/metrics/json/");

    @TempDir
    private static Path clusterDirectory;

    private static TenantHosts hosts;
    private static String redUser;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        hosts = new TenantHosts(clusterDirectory);
        hosts.start();
        var documented = Files.readString(MANUAL)
                .lines()
                .filter(line -> line.startsWith("user="))
                .findFirst();
        redUser = hosts.shell(RED, documented.orElseThrow() + "\nprintf %s \"$user\"");
        assertThat(redUser).matches("\\d{10}:\\d{10}");
    }

    @AfterAll
    static void stop() throws Exception {
        hosts.stop();
    }

    @ParameterizedTest
    @EnumSource
    void shouldProtectByDefault(Spark spark) throws Exception {
        var submitted = Files.writeString(directory.resolve("submitted.txt"), "text");
        try (var app = submit(spark, RED.role, "spark.ui.enabled true\nspark.files " + submitted)) {
            var addresses = app.run("publish");

            var outcomes = visit(spark, addresses);

            assertRejected(outcomes);
            assertUiRejected(outcomes);
            var passwordFile = Path.of(app.run("setting spark.moorage.ui.passwordFile"));
            var password = Files.readString(passwordFile);
            var ui = addresses.substring(addresses.lastIndexOf(' ') + 1);
            var secret = assertWorksAndHidesItsSecret(app);
            assertThat(hosts.curl("--user", "ann:" + password, ui + "/environment/"))
                    .contains("spark.authenticate.secret")
                    .doesNotContain(password, secret);
            assertThat(app.process.output())
                    .contains(passwordFile.toString())
                    .doesNotContain(password, "Anyone who can connect");
            assertThat(permissions(passwordFile)).isEqualTo("rw-------");
            try (var files = Files.list(directory)) {
                assertThat(files.filter(file -> file.getFileName().toString().startsWith("blockmgr-")))
                        .singleElement()
                        .satisfies(blocks -> assertThat(permissions(blocks)).isEqualTo("rwx------"));
            }
            app.stop();
        }
    }

    /** The settings come from the manual. */
    @ParameterizedTest
    @EnumSource
    void shouldProtectWithTheDocumentedSettings(Spark spark) throws Exception {
        var secret = UUID.randomUUID().toString();
        var settings = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(MANUAL))
                .results()
                .map(block -> block.group(1).replace(" SECRET\n", " " + secret + "\n"))
                .toList();
        try (var app = submit(spark, RED.role, settings.getFirst())) {
            assertRejected(visit(spark, app.run("publish")));
            assertThat(assertWorksAndHidesItsSecret(app)).isEqualTo(secret);
            app.stop();
        }
    }

    /** Shows that the other tests' clients work, and that the user's settings win. */
    @ParameterizedTest
    @EnumSource
    void shouldLetAnotherTenantInWithoutProtection(Spark spark) throws Exception {
        try (var app = submit(spark, RED.role, "spark.ui.enabled true\nspark.ui.filters\nspark.authenticate false")) {
            assertOpen(visit(spark, app.run("publish")));
            assertThat(app.process.output()).contains("can run code in this application", "can use the web UI");
            app.stop();
        }
    }

    @Test
    void shouldProtectTheApplicationOfAnUnconfinedPrincipal() throws Exception {
        try (var app = submit(Spark.V4, "operator", "spark.ui.enabled true")) {
            var outcomes = visit(Spark.V4, app.run("publish"));

            assertRejected(outcomes);
            assertUiRejected(outcomes);
            assertWorksAndHidesItsSecret(app);
            app.stop();
        }
    }

    private Application submit(Spark spark, String principal, String settings) throws Exception {
        var token = Files.writeString(directory.resolve("token"), hosts.token(principal));
        var identity = spark == Spark.V4
                ? "spark.moorage.principal %s\nspark.moorage.secretFile %s\nspark.moorage.user %s"
                        .formatted(principal, token, redUser)
                : "spark.mesos.principal %s\nspark.mesos.secret.file %s".formatted(principal, token);
        var properties = String.join(
                "\n",
                Files.readString(Application.SOURCES.resolve("spark.properties"))
                        .replace("127.0.0.1", RED.address),
                spark.roleProperty + " " + RED.role,
                identity,
                settings);
        var launcher = new ArrayList<>(RED.enter());
        Collections.addAll(
                launcher, "env", "SPARK_LOCAL_IP=" + RED.address, "LIBPROCESS_SSL_CA_FILE=" + hosts.authority());
        if (spark == Spark.V3) {
            launcher.add("SPARK_USER=" + redUser);
        }
        var file = Files.writeString(directory.resolve("spark.properties"), properties);
        return new Application(launcher, spark, spark.scheme + TenantHosts.MASTER, directory, file);
    }

    /** Runs neighbor.py as a task of the other tenant. */
    private static Map<String, String> visit(Spark spark, String addresses) throws Exception {
        var script = Files.writeString(
                clusterDirectory.resolve("neighbor.py"), Files.readString(Application.SOURCES.resolve("neighbor.py")));
        var output = hosts.runTask(
                BLUE, "sh", "-c", """
                export JAVA_HOME=%s SPARK_HOME=%s SPARK_LOCAL_IP=%s SPARK_LOCAL_DIRS=$PWD no_proxy='*'
                $SPARK_HOME/bin/spark-submit --master local --conf spark.ui.enabled=false \
                  --driver-java-options '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' %s %s
                """.formatted(Spark.javaHome(), spark.home(), BLUE.address, script, addresses));
        var outcomes = new LinkedHashMap<String, String>();
        Pattern.compile("outcome: (.*?): (.*)")
                .matcher(output)
                .results()
                .forEach(match -> outcomes.put(match.group(1), match.group(2)));
        return outcomes;
    }

    private static void assertOpen(Map<String, String> outcomes) {
        TARGETS.forEach(target -> assertThat(outcomes).containsEntry("no secret, " + target, "succeeded"));
        UI_PATHS.forEach(path -> assertThat(outcomes).containsEntry("ui, " + path, "200"));
    }

    /** Without protection, a kill also needs the CSRF token from the page of jobs. */
    private static void assertUiRejected(Map<String, String> outcomes) {
        UI_PATHS.forEach(path -> assertThat(outcomes).containsEntry("ui, " + path, "401"));
        assertThat(outcomes).containsEntry("ui, /jobs/job/kill/?id=0", "401");
    }

    private static void assertRejected(Map<String, String> outcomes) {
        for (var target : TARGETS) {
            assertThat(outcomes.get("no secret, " + target))
                    .as("%s in %s", target, outcomes)
                    .containsAnyOf("Expected SaslMessage", "Unauthenticated");
            assertThat(outcomes.get("own secret, " + target))
                    .as("%s in %s", target, outcomes)
                    .contains("SaslException");
        }
    }

    /** Looks as root and as an operator, who see more than any tenant. Returns the secret. */
    private String assertWorksAndHidesItsSecret(Application app) throws Exception {
        assertThat(app.run("shuffle")).isEqualTo(SUMS);
        assertThat(app.run("read_published")).isEqualTo("['payroll']");
        app.run("save_secret");
        var secret = Files.readString(directory.resolve("secret"));
        var encoded = Base64.getEncoder().encodeToString(secret.getBytes(ISO_8859_1));

        var places = new LinkedHashMap<String, String>();
        for (var pid : hosts.processIds(RED)) {
            places.put("process " + pid, read(Path.of("/proc", pid, "cmdline")));
        }
        assertThat(places.values()).anyMatch(command -> command.contains("CoarseGrainedExecutorBackend"));
        for (var path : List.of("/state", "/tasks", "/moorage/v1/state")) {
            places.put(path, hosts.get(path));
        }
        places.put("the driver's log", app.process.output());
        places.put("the servers' logs", hosts.serverLogs());
        try (var files = Files.walk(clusterDirectory)) {
            files.filter(Files::isRegularFile).forEach(file -> places.put(file.toString(), read(file)));
        }
        places.values().removeIf(text -> !text.contains(secret) && !text.contains(encoded));
        assertThat(places.keySet()).isEmpty();
        return secret;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException deleted) {
            assertThat(file).doesNotExist();
            return "";
        }
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
