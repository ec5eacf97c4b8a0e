package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Devices;
import io.moorage.api.Offer;
import io.moorage.api.VolumeSupport;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildPlacementTest {
    @ParameterizedTest
    @CsvSource({
        "1912345678:1912345678, docker, true",
        "1912345678:1912345678, buildah, false",
        "root, buildah, true",
        "root, docker, true",
        "root, buildah docker, false"
    })
    void shouldPlaceABuildOnlyOnAnAgentWithABuilderForItsUser(String user, String missing, boolean fits) {
        var job = BundledFields.job()
                .begin("j")
                .put("buildOnly", true)
                .put("build", "sha256:" + "a".repeat(64))
                .put("user", user);
        var spec = TaskFields.read(BundledFields.job().read(job), name -> false);
        var any = Agents.offer("o", "a", 1);
        var offer = new Offer(
                any.id(),
                any.frameworkId(),
                any.agentId(),
                any.hostname(),
                any.ip(),
                any.role(),
                any.resources(),
                any.attributes(),
                any.domain(),
                any.unavailability(),
                List.of(missing.split(" ")),
                List.of(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());

        var verdict = new RuntimeDecider<TaskSpec>(work -> false, TaskSpec::runtimes).decide(spec, Agents.agent(offer));

        assertThat(verdict instanceof Verdict.Yes).isEqualTo(fits);
    }
}
