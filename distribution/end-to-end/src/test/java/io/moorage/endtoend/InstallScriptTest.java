package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The install script with tiny signed releases, as a user without root. {@link InstalledReleaseTest} installs a real one. */
@Tag("full")
@Tag("packaging")
class InstallScriptTest {
    private static final String FUNCTIONS = """
            key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 "$@"; }
            program() { printf '#!/bin/sh\\n%s\\n' "$2" >"$1"; chmod +x "$1"; }
            publish() (
              mkdir -p site/$1 tree/moorage/lib tree/moorage/runtime/bin
              touch tree/moorage/lib/moorage-api-$1.jar
              program tree/moorage/runtime/bin/java "${2:-true}"
              for name in $1-linux-x64 $1-linux-arm64 client-$1; do
                program tree/moorage/moor "echo $name"
                echo $name >tree/moorage/sbom.cdx.json
                tar -czf site/$1/moorage-$name.tar.gz -C tree moorage
                echo {} >site/$1/moorage-$name.tar.gz.json
              done
              rm -r tree
              MOOR_RELEASE_URL="$URL/{version}" "$SCRIPTS/sign-release.sh" site/$1 $1 $(ls site/$1 | grep ^moorage)
            )
            system() { program tools/uname "[ \\$1 = -s ] && echo $1 || echo $2"; }
            install() { cat site/1.0.0/install.sh | sh -s -- "$@"; }
            """;

    @TempDir
    private Path host;

    private ReleaseServer server;

    @BeforeEach
    void publish() throws Exception {
        server = new ReleaseServer(host.resolve("site"));
        succeed(
                "mkdir tools tmp \"$HOME\"; program tools/id 'echo 1000'; system Linux x86_64; key -out key.pem; publish 1.0.0");
    }

    @AfterEach
    void stop() {
        server.close();
        assertThat(host.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void shouldInstallFromAPipeAndSayWhatToRunNext() throws Exception {
        var output = succeed("umask 077; install");

        assertThat(output).contains("Installed Moorage 1.0.0", "export PATH=", "moor up --detach");
        assertThat(installed()).isEqualTo("1.0.0-linux-x64");
        assertThat(succeed("find \"$HOME/.local\" ! -perm -o=r")).isEmpty();
    }

    @Test
    void shouldDownloadNoArchiveWhenRepeated() throws Exception {
        assertThat(succeed("install; install")).contains("already installed");
        assertThat(server.requests()).containsOnlyOnce("/1.0.0/moorage-1.0.0-linux-x64.tar.gz");
    }

    @Test
    void shouldUpgradeAndKeepTheOldFilesButGoBackOnlyOnRequest() throws Exception {
        var output = succeed("install; publish 1.10.0; publish 1.9.0; install --url $URL/1.10.0/");

        assertThat(output).contains("Running servers still use 1.0.0");
        assertThat(succeed("\"$HOME\"/.local/lib/moorage/releases/1.0.0_*/moor"))
                .startsWith("1.0.0");
        assertThat(fail("install --url $URL/1.9.0")).contains("1.10.0 is newer than 1.9.0");
        assertThat(installed()).isEqualTo("1.10.0-linux-x64");
        succeed("MOOR_INSTALL_VERSION=v1.9.0 install");
        assertThat(installed()).isEqualTo("1.9.0-linux-x64");
    }

    @Test
    void shouldKeepTheCopyOfMoorSetupUntilThereIsANewRelease() throws Exception {
        succeed("""
                install; cd "$HOME/.local"
                mkdir lib/moorage/builds; cp -R lib/moorage/releases/* lib/moorage/builds/a
                ln -sf "$PWD/lib/moorage/builds/a/moor" bin/moor""");

        assertThat(succeed("install; readlink \"$HOME/.local/bin/moor\"")).contains("already installed", "builds/a");
        assertThat(succeed("publish 2.0.0; install --version 2.0.0")).contains("still use 1.0.0", "moor setup");
    }

    @Test
    void shouldUpgradeFromASnapshotToItsRelease() throws Exception {
        succeed("publish 1.0.0-SNAPSHOT; install --version 1.0.0-SNAPSHOT; install");

        assertThat(installed()).isEqualTo("1.0.0-linux-x64");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo x >>site/1.0.0/moorage-1.0.0-linux-x64.tar.gz; install          | does not match its signed checksum
            truncate -s 50 site/1.0.0/moorage-1.0.0-linux-x64.tar.gz; install    | does not match its signed checksum
            (cd site/1.0.0; echo x >>moorage-1.0.0-linux-x64.tar.gz; sha256sum moorage* >SHA256SUMS); install | does not match the public key
            echo '<html>Not found</html>' >site/1.0.0/SHA256SUMS; install        | does not match the public key
            key -out other; openssl pkey -in other -pubout -out public; install --key public | does not match the public key
            echo text >public; install --key public                              | is not a public key
            install --key absent                                                 | is not a readable file
            rm site/1.0.0/SHA256SUMS.sig; install                                | /1.0.0/SHA256SUMS.sig' failed
            rm site/1.0.0/*x64.tar.gz; install                                   | linux-x64.tar.gz' failed
            install --version 2.0.0                                              | /2.0.0/SHA256SUMS' failed
            cp -R site/1.0.0 site/2.0.0; install --version 2.0.0                 | has version 1.0.0, not 2.0.0
            MOOR_SIGNING_KEY= publish 1.0.0; install                             | has no public key
            sh "$SCRIPTS/install.sh"                                             | the download address is unknown
            install --version stable                                             | is not a version
            install --url                                                        | --url has no value
            install --force                                                      | is not an option
            install --method deb                                                 | needs root
            unset HOME; install                                                  | HOME is not set
            system Darwin arm64; install                                         | pass --method client
            system Linux riscv64; install                                        | no release for the CPU 'riscv64'
            system Linux aarch64; program tools/getconf 'echo 32'; install       | 32-bit system
            program tools/getconf false; program tools/ldd 'echo musl libc >&2; false'; install | has musl
            """)
    void shouldChangeNothingAndNameTheCause(String script, String cause) throws Exception {
        assertThat(fail(script)).contains("Cannot install Moorage: ", cause);
        assertThat(host.resolve("my home")).isEmptyDirectory();
    }

    @Test
    void shouldKeepTheInstalledVersionIfTheNewJavaDoesNotStart() throws Exception {
        succeed("install; publish 2.0.0 'echo GLIBC_2.99 not found; false'");

        assertThat(fail("install --version 2.0.0")).contains("GLIBC_2.99 not found", "does not start on this host");
        assertThat(installed()).isEqualTo("1.0.0-linux-x64");
        assertThat(succeed("ls -A \"$HOME/.local/lib/moorage/releases\"")).hasLineCount(1);
    }

    @Test
    void shouldDoNothingIfItsOwnDownloadIsIncomplete() throws Exception {
        succeed("""
                script=site/1.0.0/install.sh size=$(wc -c <site/1.0.0/install.sh)
                for length in $(seq 0 97 $((size - 60))) $(seq $((size - 60)) $((size - 2))); do
                  head -c $length $script | sh || true
                done""");

        assertThat(server.requests()).isEmpty();
        assertThat(host.resolve("my home")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            system Linux aarch64; install                                       | 1.0.0-linux-arm64
            system Darwin arm64; install --method=client                        | client-1.0.0
            program tools/ldd 'echo musl libc'; install                         | 1.0.0-linux-x64
            program tools/getconf false; program tools/ldd 'exit 127'; install  | 1.0.0-linux-x64
            prefix=$HOME/.local; unset HOME; install --prefix "$prefix"         | 1.0.0-linux-x64
            sh "$SCRIPTS/install.sh" --url site/1.0.0 --key site/1.0.0/public-key.pem | 1.0.0-linux-x64
            key -aes256 -pass pass:word -out key.pem; MOOR_SIGNING_PASSWORD=word publish 1.0.0; install | 1.0.0-linux-x64
            """)
    void shouldSelectTheFileForTheHost(String script, String expected) throws Exception {
        succeed(script);

        assertThat(installed()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void shouldNeedOnlyOneDownloader(String downloader) throws Exception {
        succeed("""
                for name in sh cat sed grep openssl mktemp rm mkdir mv ln chmod tar gzip readlink %s; do ln -s $(command -v $name) tools; done
                PATH=$PWD/tools; install; rm tools/*""".formatted(downloader));

        assertThat(installed()).isEqualTo("1.0.0-linux-x64");
    }

    @Test
    void shouldNeitherReplaceNorHideAnotherProgramOfThatName() throws Exception {
        succeed("mkdir -p other/bin; program other/bin/moor 'echo pager'");

        assertThat(fail("install --prefix other")).contains("this script did not create it");
        assertThat(succeed("PATH=$PWD/other/bin:$PATH; install; moor")).contains("other/bin/moor first", "pager");
    }

    @Test
    void shouldRejectAKeyThatCannotSignAndAnAddressWithAQuote() throws Exception {
        assertThat(fail("URL=\"http://127.0.0.1/'\" publish 2.0.0")).contains("Cannot use the address");
        assertThat(fail("openssl genpkey -algorithm ED25519 -out key.pem; publish 2.0.0"))
                .contains("Cannot sign with");
    }

    private String installed() throws Exception {
        return succeed("\"$HOME/.local/bin/moor\"").strip();
    }

    private String succeed(String script) throws Exception {
        var run = run(script);
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.output();
    }

    private String fail(String script) throws Exception {
        var run = run(script);
        assertThat(run.exitCode()).as(run.output()).isNotZero();
        return run.errors();
    }

    private UnpackedArchive.Run run(String script) throws IOException, InterruptedException {
        var environment = Map.of(
                "PATH", host + "/tools:/usr/bin:/bin",
                "HOME", host + "/my home",
                "TMPDIR", host + "/tmp",
                "URL", server.url(),
                "SCRIPTS", BuiltRelease.SCRIPTS.toString(),
                "MOOR_SIGNING_KEY", host + "/key.pem");
        return UnpackedArchive.execute(environment, host, "bash", "-ec", FUNCTIONS + script);
    }
}
