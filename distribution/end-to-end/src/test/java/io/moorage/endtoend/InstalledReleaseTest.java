package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The install script with a real release, which it downloads from loopback. */
@Tag("full")
@Tag("packaging")
@Tag("root")
class InstalledReleaseTest {
    /** Changes to the system go into overlays, apt has no sources, and the package sees no systemd. */
    private static final String DISPOSABLE_HOST = """
            mkdir layers; mount -t tmpfs none layers
            for directory in usr etc var; do
              mkdir layers/$directory layers/$directory.work
              mount -t overlay -o lowerdir=/$directory,upperdir=layers/$directory,workdir=layers/$directory.work none /$directory
            done
            mount -t tmpfs none /run
            rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /usr/local/lib/moorage
            install() { curl -fsSL $URL/install.sh | sh -s -- --url $URL "$@"; }
            """;

    private static Path published;

    @TempDir
    private Path host;

    @BeforeAll
    static void build(@TempDir Path scratch) throws Exception {
        published = BuiltRelease.directory(scratch);
    }

    @Test
    void shouldInstallThePackageAsRootAndKeepEditedSettingsInAnUpgrade() throws Exception {
        var output = onDisposableHost("""
                mkdir -p old/DEBIAN old/etc/moor
                printf 'Package: moorage\\nVersion: 0.0.1\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n' >old/DEBIAN/control
                echo /etc/moor/agent.properties >old/DEBIAN/conffiles
                echo '# shipped' >old/etc/moor/agent.properties
                dpkg-deb --build old; dpkg -i old.deb
                echo '# edited' >/etc/moor/agent.properties
                install
                moor version; cat /etc/moor/agent.properties
                install
                dpkg --purge moorage
                install""");

        assertThat(output)
                .containsSubsequence(
                        "as /usr/bin/moor.",
                        "moor doctor",
                        "\nMoorage ",
                        "# edited",
                        "already installed",
                        "Installed Moorage",
                        "moor setup");
    }

    @Test
    void shouldInstallTheArchiveForAllUsersEvenIfTemporaryFilesCannotRun() throws Exception {
        var output = onDisposableHost("""
                mkdir tmp; mount -t tmpfs -o noexec none tmp
                (umask 077; TMPDIR=$PWD/tmp install --method archive)
                (cd /; setpriv --reuid 65534 --regid 65534 --clear-groups moor version)
                install""");

        assertThat(output).containsSubsequence("as /usr/local/bin/moor.", "\nMoorage ", "already installed");
    }

    private String onDisposableHost(String script) throws Exception {
        try (var server = new ReleaseServer(published)) {
            var environment = Map.of(
                    "PATH",
                    "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                    "HOME",
                    host.toString(),
                    "MOOR_NO_CACHE",
                    "1",
                    "URL",
                    server.url());
            var run = UnpackedArchive.execute(
                    environment, host, "unshare", "--mount", "bash", "-ec", DISPOSABLE_HOST + script);
            assertThat(run.exitCode()).as(run.output() + run.errors()).isZero();
            return run.output();
        }
    }
}
