package io.moorage.agent.runtime.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real builds, with stand-ins for the programs that differ on Ubuntu. They come first on the scripts' PATH. */
@Tag("root")
@Tag("buildah")
class TrialBuildTest {
    /** Has those commands and flags of version 1.23.1 that its pkg/cli/common.go and cmd/buildah declare and builds may use. */
    private static final String BUILDAH_OF_22_04 = """
            for word; do
              case ${word%%=*} in
                --version) exec echo 'buildah version 1.23.1 (image-spec 1.0.1, runtime-spec 1.0.2-dev)' ;;
                --root | --runroot | --storage-driver | --isolation | --network | --layers | --force-rm | --format) ;;
                --ignorefile | --iidfile | --file | --target | --build-arg | --secret) ;;
                --type | --quiet | --disable-compression | --all) ;;
                -*) echo "unknown flag: ${word%%=*}" >&2; exit 125 ;;
              esac
            done
            exec /usr/bin/buildah "$@"
            """;

    /** AppArmor leaves a new user namespace without capabilities, unless its creator has CAP_SYS_ADMIN. */
    private static final String UNSHARE_OF_24_04 = """
            capabilities=0x$(sed -n 's/^CapEff:\\s*//p' /proc/self/status)
            if [[ " $* " == *' --user '* ]] && ((!(capabilities >> 21 & 1))); then
              echo 'unshare: write failed /proc/self/uid_map: Operation not permitted' >&2
              exit 1
            fi
            exec /usr/bin/unshare "$@"
            """;

    /** Writes line by line, as uutils does. */
    private static final String PRINTF_OF_26_04 = """
            /usr/bin/printf "$@" | while IFS= read -r line; do echo "$line" || exit; done
            """;

    private Path data;
    private Path programs;

    @BeforeEach
    void createDirectories(@TempDir Path home) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        assumeTrue(TrialBuild.hasPrograms(), "needs Buildah");
        data = open(Files.createDirectory(open(home).resolve("data")));
        programs = open(Files.createDirectory(home.resolve("programs")));
    }

    @Test
    void shouldBuildAndLeaveNothing() throws Exception {
        assertThat(TrialBuild.failure(data)).isEmpty();

        assertThat(data).isEmptyDirectory();
    }

    @Test
    void shouldBuildBelowAClosedHome() throws Exception {
        Files.setPosixFilePermissions(data.resolve(".."), PosixFilePermissions.fromString("rwx------"));

        assertThat(TrialBuild.failure(data)).isEmpty();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void shouldMountSecretsAndTheContextIfTheDataIsOnARestrictedMount() throws Exception {
        var mount = "mount --bind -o nosuid,nodev,noatime \"$0\" \"$0\" && cd \"$PWD\" && exec \"$@\"";
        var dockerfile = TrialBuild.DOCKERFILE + "RUN --mount=type=bind,target=/context test -f /context/Dockerfile\n";

        assertThat(TrialBuild.failure(
                        data, List.of("unshare", "--mount", "sh", "-c", mount, data.toString()), dockerfile))
                .isEmpty();
    }

    @Test
    void shouldBuildWithTheBuildahOfUbuntu2204() throws Exception {
        install("buildah", BUILDAH_OF_22_04);

        assertThat(failure(TrialBuild.DOCKERFILE)).isEmpty();
    }

    @Test
    void shouldBuildUnderTheAppArmorOfUbuntu2404() throws Exception {
        install("unshare", UNSHARE_OF_24_04);

        assertThat(failure(TrialBuild.DOCKERFILE)).isEmpty();
    }

    @Test
    void shouldBuildWithThePrintfOfUbuntu2604() throws Exception {
        install("printf", PRINTF_OF_26_04);

        assertThat(failure(TrialBuild.DOCKERFILE)).isEmpty();
    }

    @Test
    void shouldBuildWithABuildahThatLooksForNetavark() throws Exception {
        install("buildah", "test -x \"$CONTAINERS_HELPER_BINARY_DIR/netavark\" && exec /usr/bin/buildah \"$@\"");

        assertThat(failure(TrialBuild.DOCKERFILE)).isEmpty();
    }

    @Test
    void shouldGiveSlirp4netnsNoCapability() throws Exception {
        install("slirp4netns", "grep -qE '^CapPrm:\\s*0+$' /proc/self/status && exec /usr/bin/slirp4netns \"$@\"");

        assertThat(failure(TrialBuild.DOCKERFILE)).isEmpty();
    }

    @Test
    void shouldNameTheFieldForAMissingArgument() throws Exception {
        var failure = failure("FROM scratch\nARG TAG\nCOPY absent /\n");

        assertThat(failure.orElseThrow()).contains("'build.args'").doesNotContain("--build-arg");
    }

    @Test
    void shouldReportTheCauseOfAFailure() throws Exception {
        install("slirp4netns", "exit 1");

        assertThat(failure(TrialBuild.DOCKERFILE).orElseThrow()).contains("Let every user open /dev/net/tun");
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void shouldNameAHereDocumentBeforeAnyStepIfTheDistributionHasRemovedThem() throws Exception {
        install("buildah", """
                [[ $1 != --version ]] || exec echo 'buildah version 1.33.7 (image-spec 1.1.0-rc.5, runtime-spec 1.1.0)'
                echo 'STEP 1/4: FROM scratch'
                exit 125
                """);

        assertThat(failure(TrialBuild.DOCKERFILE + "RUN cat >/start.sh <<'EOF'\necho started\nEOF\n"))
                .hasValue("Cannot build line 5 of 'Dockerfile': this agent's Buildah 1.33.7 lacks here-documents."
                        + " Put the text into a file, and add that with COPY.");
    }

    private Optional<String> failure(String dockerfile) throws InterruptedException {
        var mount = "mount --bind \"$0\" /usr/local/sbin && exec \"$@\"";
        return TrialBuild.failure(
                data, List.of("unshare", "--mount", "sh", "-c", mount, programs.toString()), dockerfile);
    }

    private void install(String program, String script) throws IOException {
        open(Files.writeString(programs.resolve(program), "#!/bin/bash\n" + script));
    }

    private static Path open(Path path) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
