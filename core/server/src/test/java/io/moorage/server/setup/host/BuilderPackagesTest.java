package io.moorage.server.setup.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BuilderPackagesTest {
    @Test
    void shouldInstallOnlyWhatIsMissingAndRemoveNothing() {
        var packages = BuilderPackages.of(List.of("apt-get", "runc"));

        assertThat(packages.commands().getLast()).contains("--no-remove").endsWith("buildah", "slirp4netns");
        assertThat(BuilderPackages.of(List.of("dnf", "buildah", "slirp4netns", "crun"))
                        .commands())
                .isEmpty();
    }

    @Test
    void shouldWarnInsteadOfFailingTheSetup() throws InterruptedException {
        assertThat(BuilderPackages.of(List.of("runc")).install().orElseThrow())
                .contains("buildah, slirp4netns", "no apt-get");
        assertThat(new BuilderPackages(List.of("buildah"), List.of(List.of("sh", "-c", "echo offline; exit 100")))
                        .install()
                        .orElseThrow())
                .contains("offline");
    }
}
