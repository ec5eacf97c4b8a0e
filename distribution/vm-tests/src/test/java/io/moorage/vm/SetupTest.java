package io.moorage.vm;

import io.moorage.testing.VirtualMachine;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of {@code guest/setup}: one host with all three services, from the archive and from the package. */
@Tag("full")
@Tag("vm")
@Tag("root")
class SetupTest {
    private static final VirtualMachine GUEST = new VirtualMachine(Path.of("target/setup-guest"));

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @Test
    void shouldServeATeamAfterOneCommandARebootAndARestore(@TempDir Path release) throws Exception {
        var archive = Path.of(DebianPackages.buildNew(release));
        GUEST.start();
        GUEST.copy(release.toString(), "/opt", archive.getFileName().toString(), "new");
        GUEST.copy(".", "/opt", "guest");

        GUEST.check("setup", "from_archive", "serve_a_team", "repeat");
        GUEST.reboot();
        GUEST.check("setup", "after_reboot", "restore_with_the_package");
    }
}
