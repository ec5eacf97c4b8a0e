package io.moorage.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.ReleaseBuild;
import io.moorage.testing.VirtualMachine;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks of {@code guest/cgroups} and {@code guest/revocable} in one boot. */
@Tag("full")
@Tag("vm")
@Tag("root")
class CgroupV2Test {
    private static final VirtualMachine GUEST = new VirtualMachine(Path.of("target/guest"));

    @BeforeAll
    static void startMaster() throws Exception {
        var release = ReleaseBuild.directory().toString();
        VirtualMachine.runOnHost("../archive/link-runtime.sh", "../archive/target/runtime");
        GUEST.start();
        GUEST.copy("../archive/target", "/opt", "runtime");
        GUEST.copy(".", "/opt", "guest");
        install(release, "/opt/release");
        install("../launcher/target", "/opt/moorage");
        GUEST.run(". /opt/guest/cluster.sh; start_master");
    }

    private static void install(String build, String directory) throws Exception {
        GUEST.copy(build, directory, "moor.jar", "lib", "plugins");
        GUEST.copy("../..", directory, "moor", "examples");
        GUEST.copy("../launcher/scripts", directory, "libexec");
    }

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "container", "user", "usermanager"})
    void shouldEnforceLimitsAndKeepTasksThroughRestart(String setup) throws Exception {
        assertThat(GUEST.run("/opt/guest/cgroups " + setup)).endsWith("PASSED");
    }

    @Test
    void shouldLetATaskMonitorItsMemory() throws Exception {
        assertThat(GUEST.run("/opt/guest/cgroups monitor")).endsWith("PASSED");
    }

    @Test
    void shouldProtectRegularTasksFromRevocableOnes() throws Exception {
        assertThat(GUEST.run("/opt/guest/revocable")).endsWith("PASSED");
    }
}
