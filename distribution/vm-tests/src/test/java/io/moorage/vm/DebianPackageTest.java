package io.moorage.vm;

import io.moorage.testing.VirtualMachine;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of {@code guest/package}, from installation to purge. */
@Tag("full")
@Tag("vm")
@Tag("root")
class DebianPackageTest {
    private static final VirtualMachine GUEST = new VirtualMachine(Path.of("target/package-guest"));

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @Test
    void shouldStartAtBootAndKeepTasksAndDataThroughUpgradeAndPurge(@TempDir Path packages) throws Exception {
        DebianPackages.buildOldAndNew(packages);
        GUEST.start();
        GUEST.copy(packages.toString(), "/opt", "old", "new");
        GUEST.copy(".", "/opt", "guest");

        GUEST.check("package", "first_install", "configure", "start_cluster");
        GUEST.reboot();
        GUEST.check("package", "after_reboot", "upgrade", "cap_logs", "remove", "purge");
    }
}
