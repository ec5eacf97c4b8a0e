package io.moorage.vm;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final String BUILD = "../debian/build-package.sh";

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @Test
    void shouldStartAtBootAndKeepTasksAndDataThroughUpgradeAndPurge(@TempDir Path packages) throws Exception {
        var built = VirtualMachine.runOnHost("../archive/build-archive.sh", "../launcher/target", packages.toString());
        var archive = built.replaceFirst("(?s).*build-archive: (.*) has .*", "$1");
        VirtualMachine.runOnHost("env", "SOURCE_DATE_EPOCH=1700000000", BUILD, archive, packages + "/old");
        VirtualMachine.runOnHost(BUILD, archive, packages + "/new");
        GUEST.start();
        GUEST.copy(packages.toString(), "/opt", "old", "new");
        GUEST.copy(".", "/opt", "guest");

        check("first_install", "configure");
        GUEST.reboot();
        check("after_reboot", "upgrade", "cap_logs", "remove", "purge");
    }

    private static void check(String... steps) throws Exception {
        for (var step : steps) {
            assertThat(GUEST.run("/opt/guest/package " + step)).endsWith("PASSED");
        }
    }
}
