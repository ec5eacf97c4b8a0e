package io.moorage.api.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TemporaryMount;
import io.moorage.api.Value.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumePolicyTest {
    @Test
    void shouldAllowAMountOfTheTasksOwnVolume() {
        assertThat(violatedRules(volume("data"), "data")).isEmpty();
        assertThat(violatedRules(Resources.NONE, "data")).containsExactly("host_paths");
    }

    @ParameterizedTest
    @CsvSource({"data, other", "data, data/sub", "data, data/..", "data, /data", "/etc, /etc", "., .", "a/b, a/b"})
    void shouldRequireAGrantForEveryOtherHostPath(String volumePath, String hostPath) {
        assertThat(violatedRules(volume(volumePath), hostPath)).containsExactly("host_paths");
    }

    @ParameterizedTest
    @CsvSource({"image, true", "'', false"})
    void shouldAllowATemporaryMountOnlyWithAnImage(String image, boolean allowed) {
        var upload = new ContainerInfo.Volume(
                "upload-1", "/app", false, Optional.of(new TemporaryMount(TemporaryMount.Type.UPLOAD, "")));
        var container = new ContainerInfo(
                image, ContainerInfo.Network.BRIDGE, List.of(), List.of(upload), List.of(), false, false);
        var process = new ProcessAccess(CommandInfo.shell("true", Map.of()), Optional.of(container), Resources.NONE);

        assertThat(LaunchRules.RESTRICTED
                        .violations(process, user -> true, false)
                        .isEmpty())
                .isEqualTo(allowed);
    }

    private static Resources volume(String path) {
        var disk = new Disk(
                Optional.of(new Disk.Persistence("id", Optional.empty())),
                Optional.of(new Disk.Volume(path, Disk.Volume.Mode.RW)),
                Optional.empty());
        var kind = ResourceKind.reserved(Reservation.dynamic(new Role("red"), Optional.empty()));
        return Resources.NONE.with(Resource.of(Resources.DISK, Scalar.of(1), kind.on(Optional.of(disk), false)));
    }

    private static List<String> violatedRules(Resources resources, String hostPath) {
        var container = ContainerInfo.process(List.of(), List.of(), List.of())
                .withVolumes(List.of(new ContainerInfo.Volume(hostPath, "/var/lib/db", false)));
        var process = new ProcessAccess(CommandInfo.shell("true", Map.of()), Optional.of(container), resources);
        return LaunchRules.RESTRICTED.violations(process, user -> true, false).stream()
                .map(LaunchRules.Violation::rule)
                .toList();
    }
}
