package io.moorage.plugin.ec2;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link OfflineRun} in a network namespace that has only loopback, so that neither the SDK nor moto can reach a cloud. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("moto")
class MotoTest {
    private static final String VERSION = "5.2.5";
    private static final Path MOTO =
            Path.of("../../.build/moto", VERSION).toAbsolutePath().normalize();
    private static final long MINUTES_MAX = 10;

    @TempDir
    private Path home;

    @Test
    void shouldPassTheContractAndTheScenarios() throws Exception {
        install();

        // With its own PID namespace, moto cannot outlive the JVM.
        var output = run(
                "unshare",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-ec",
                "ip link set lo up; exec \"$@\"",
                "sh",
                "env",
                "-i",
                "HOME=" + home,
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Duser.home=" + home,
                "-Dmoto.server=" + MOTO.resolve("bin/moto_server"),
                "-cp",
                System.getProperty("java.class.path"),
                OfflineRun.class.getName());

        System.out.println(output);
    }

    private void install() throws Exception {
        var done = MOTO.resolve("installed");
        if (!Files.exists(done)) {
            run("python3", "-m", "venv", MOTO.toString());
            // The extra "server" would add the dependencies of all other services.
            run(
                    MOTO.resolve("bin/pip").toString(),
                    "install",
                    "--no-compile",
                    "moto[ec2]==" + VERSION,
                    "flask",
                    "flask-cors");
            Files.createFile(done);
        }
    }

    private String run(String... command) throws Exception {
        var log = home.resolve("output");
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = process.waitFor(MINUTES_MAX, TimeUnit.MINUTES) && process.exitValue() == 0;
            var output = Files.readString(log);
            assertThat(succeeded)
                    .withFailMessage("'%s' failed:%n%s", command[0], output)
                    .isTrue();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
