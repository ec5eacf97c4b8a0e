package io.moorage.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scenarios in {@code site}, each on guests of its own. */
@Tag("full")
@Tag("vm")
@Tag("root")
@Tag("site")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ThreeHostsTest {
    @TempDir
    private Path packages;

    @Test
    void shouldFollowTheGuideAndLoseNoCommitInAnyFault() throws Exception {
        run("site/first-cluster", "follow_the_guide", "inject_faults", "add_debian_host");
    }

    @Test
    void shouldUpgradeThePreviousReleaseUnderLoad() throws Exception {
        run("site/upgrade", "follow_the_guide", "upgrade_hosts");
    }

    private void run(String scenario, String... steps) throws IOException, InterruptedException {
        DebianPackages.buildNew(packages);
        try (var built = Files.newDirectoryStream(packages.resolve("new"), "*.deb")) {
            VirtualMachine.runOnHost(scenario, "start", built.iterator().next().toString());
            for (var step : steps) {
                assertThat(VirtualMachine.runOnHost(scenario, step)).endsWith("PASSED");
            }
        } finally {
            if (System.getenv("MOORAGE_VM_KEEP") == null) {
                VirtualMachine.runOnHost(scenario, "stop_lab");
            }
        }
    }
}
