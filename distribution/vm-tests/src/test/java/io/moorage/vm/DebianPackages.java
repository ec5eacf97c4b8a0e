package io.moorage.vm;

import io.moorage.testing.VirtualMachine;
import java.io.IOException;
import java.nio.file.Path;

/** Builds the Debian package from the launcher's build. */
final class DebianPackages {
    private static final String BUILD = "../debian/build-package.sh";

    private DebianPackages() {}

    /** Builds the same code as two versions, into the subdirectories {@code old} and {@code new}. */
    static void buildOldAndNew(Path directory) throws IOException, InterruptedException {
        VirtualMachine.runOnHost("env", "SOURCE_DATE_EPOCH=1700000000", BUILD, buildNew(directory), directory + "/old");
    }

    /** Builds the package into the subdirectory {@code new}, and returns the path of its archive. */
    static String buildNew(Path directory) throws IOException, InterruptedException {
        // Two test classes may run at once, and share the linked runtime.
        var built = VirtualMachine.runOnHost(
                "flock",
                "target/archive.lock",
                "../archive/build-archive.sh",
                "../launcher/target",
                directory.toString());
        var archive = built.replaceFirst("(?s).*build-archive: (.*) has .*", "$1");

        VirtualMachine.runOnHost(BUILD, archive, directory + "/new");
        return archive;
    }
}
