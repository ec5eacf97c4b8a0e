package io.moorage.sparktests;

import static io.moorage.sparktests.TenantHosts.Tenant.BLUE;
import static io.moorage.sparktests.TenantHosts.Tenant.RED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spark 4's cluster mode with TLS and confined tokens. */
@Tag("full")
@Tag("spark")
@Tag("root")
@Tag("hosts")
class TenantClusterModeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    private TenantHosts hosts;

    @BeforeEach
    void start() throws Exception {
        hosts = new TenantHosts(directory);
        hosts.start();
    }

    @AfterEach
    void stop() throws Exception {
        hosts.stop();
    }

    /** The tenant submits from the master's host, and its resources are on the other. */
    @Test
    void shouldSuperviseATenantsDriverInItsRoleAndKeepItsSecrets() throws Exception {
        var driver = new RemoteDriver(directory);
        var script = Files.copy(Path.of(RemoteDriver.SCRIPT), directory.resolve("driver.py"));
        var properties = Files.writeString(
                directory.resolve("spark.properties"),
                Files.readString(Path.of(RemoteDriver.PROPERTIES)).replace("127.0.0.1", BLUE.address)
                        + "spark.moorage.driverEnv.SPARK_LOCAL_IP=" + BLUE.address);
        var job = new ArrayList<>(List.of("--deploy-mode=cluster", "--supervise", "--properties-file=" + properties));
        Collections.addAll(job, script.toString(), driver.directory.toString());
        assertThat(submit(1, "", job)).contains("the master requires a valid credential");
        assertThat(submit(1, BLUE.role, job)).contains("the driver needs a token too");

        var secret = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("own"), "spark.authenticate true\nspark.authenticate.secret " + secret);
        hosts.shell(BLUE, "moor secret set token <%1$s/token && moor secret set own <%1$s/own".formatted(directory));
        job.addFirst("--conf=spark.moorage.driver.tokenSecret=token");
        job.addFirst("--conf=spark.moorage.driver.propertiesSecret=own");
        var id = RemoteDriver.id(submit(0, BLUE.role, job));
        Await.atMost(TIMEOUT).until("a driver", driver::hasNewAttempt);
        driver.jvm().orElseThrow().destroyForcibly();
        Await.atMost(TIMEOUT).until("another driver", driver::hasNewAttempt);

        var frameworks = new ObjectMapper().readTree(hosts.get("/frameworks")).path("frameworks");
        assertThat(frameworks)
                .filteredOn(framework -> framework.path("name").asText().equals("driver.py"))
                .singleElement()
                .satisfies(framework -> {
                    assertThat(framework.at("/tasks/0/role").asText()).isEqualTo(BLUE.role);
                    assertThat(framework.path("user").asText()).matches("\\d{10}:\\d{10}");
                });
        assertThat(hosts.get("/moorage/v1/batch/" + id) + hosts.get("/state") + hosts.serverLogs() + commandLines())
                .contains("-Dspark.authenticate=true")
                .doesNotContain(secret, hosts.token(BLUE.role));

        assertThat(submit(1, RED.role, List.of("--kill", id))).contains("HTTP 404");
        assertThat(submit(0, BLUE.role, List.of("--status", id))).contains("running");
        var jvm = driver.jvm().orElseThrow();
        assertThat(submit(0, BLUE.role, List.of("--kill", id))).contains("Killed driver '%s'.".formatted(id));
        Await.atMost(TIMEOUT).until("the driver's exit", () -> !jvm.isAlive());
    }

    private String submit(int exitCode, String principal, List<String> options) throws Exception {
        var launcher = new ArrayList<>(RED.enter());
        launcher.addAll(RemoteDriver.hook());
        launcher.add("HOME=" + directory.resolve(BLUE.role));
        var arguments = new ArrayList<>(List.of("--master", Spark.V4.scheme + TenantHosts.MASTER));
        if (!principal.isEmpty()) {
            Files.writeString(directory.resolve("token"), hosts.token(principal));
            arguments.add("--conf=spark.moorage.principal=" + principal);
            arguments.add("--conf=spark.moorage.secretFile=token");
        }
        arguments.addAll(options);
        return Spark.V4.start(launcher, directory, "spark-submit", arguments).finish(exitCode);
    }

    private String commandLines() throws Exception {
        var lines = new StringBuilder();
        for (var process : hosts.processIds(BLUE)) {
            try {
                lines.append(Files.readString(Path.of("/proc", process, "cmdline"), ISO_8859_1));
            } catch (IOException exited) {
                // A process that has exited shows nothing.
            }
        }
        return lines.toString();
    }
}
