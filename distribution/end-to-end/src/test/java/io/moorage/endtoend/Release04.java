package io.moorage.endtoend;

import java.nio.file.Path;

/** The real release 0.4, built from the git history. */
final class Release04 {
    private static final String RELEASE = "cbdcb0bd";

    private Release04() {}

    /** Points the directory's {@code moorage} at the release, and keeps this version in {@code current}. */
    static void install(Path directory) throws Exception {
        var build = CabledHosts.run(AuthorShell.ROOT + "/distribution/compatibility-tests/build-release", RELEASE)
                .lines()
                .toList()
                .getLast();
        CabledHosts.run("bash", "-euc", """
        cd "$0"; mv moorage current; mkdir release; ln -s release moorage; cd release
        git -C "$1" archive $2 moor distribution/launcher/scripts/libexec | tar -x
        ln -s distribution/launcher/scripts/libexec "$3"/{moor.jar,lib,plugins} .
        """, directory.toString(), AuthorShell.ROOT.toString(), RELEASE, build);
    }
}
