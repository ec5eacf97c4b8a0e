package io.moorage.vm;

import io.moorage.testing.VirtualMachine;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks of {@code guest/slurm} in one boot. */
@Tag("full")
@Tag("vm")
@Tag("root")
class SlurmCgroupTest {
    private static final VirtualMachine GUEST = new VirtualMachine(Path.of("target/slurm-guest"));

    @BeforeAll
    static void startMaster() throws Exception {
        VirtualMachine.runOnHost("../archive/link-runtime.sh", "../archive/target/runtime");
        GUEST.start();
        GUEST.copy("../archive/target", "/opt", "runtime");
        GUEST.copy(".", "/opt", "guest");
        GUEST.copy("../launcher/target", "/opt/moorage", "moor.jar", "lib", "plugins");
        GUEST.copy("../..", "/opt/moorage", "moor", "examples");
        GUEST.copy("../launcher/scripts", "/opt/moorage", "libexec");
        GUEST.run(". /opt/guest/cluster.sh; start_master");
    }

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "user"})
    void shouldKeepJobsWithinTheLimitsOfTheirWorker(String agentUser) throws Exception {
        GUEST.check("slurm", agentUser);
    }
}
