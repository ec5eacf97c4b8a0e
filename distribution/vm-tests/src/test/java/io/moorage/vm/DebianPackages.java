package io.moorage.vm;

import java.io.IOException;
import java.nio.file.Path;

/** Builds the Debian package from the launcher's build. */
final class DebianPackages {
    private static final String BUILD = "../debian/build-package.sh";

    private DebianPackages() {}

    /** Builds the same code as two versions, into the subdirectories {@code old} and {@code new}. */
    static void buildOldAndNew(Path directory) throws IOException, InterruptedException {
        var built = VirtualMachine.runOnHost("../archive/build-archive.sh", "../launcher/target", directory.toString());
        var archive = built.replaceFirst("(?s).*build-archive: (.*) has .*", "$1");
        VirtualMachine.runOnHost("env", "SOURCE_DATE_EPOCH=1700000000", BUILD, archive, directory + "/old");
        VirtualMachine.runOnHost(BUILD, archive, directory + "/new");
    }
}
