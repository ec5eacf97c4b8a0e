package io.moorage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.link.previous.PreviousDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedDefaultsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final FrameworkInfo INFO =
            new FrameworkInfo("marathon", "", List.of(Role.DEFAULT), Duration.ofHours(1), Set.of(), "", "");

    @Test
    void shouldLabelANewClusterForThePreviousRelease() {
        var info = PreviousDefaults.label(SERVICE, INFO, RecordedDefaults.of(Decided.EMPTY, true));

        assertThat(info.profile().labels()).containsEntry("moorage.cluster-defaults", "0.5");
    }

    @ParameterizedTest
    @CsvSource({
        "moorage.cluster-defaults, 0.5, true, 0.5",
        "moorage.cluster-defaults, 0.4, false, 0.4",
        "moorage.cluster-defaults, 0.2+0.4, false, 0.2+0.4",
        "moorage.defaults, 0.4, true, 0.5",
        "other, any, false, 0.5",
        "other, any, true, 0.3"
    })
    void shouldKeepTheRecordedValueForAFailoverToThePreviousRelease(
            String label, String value, boolean before04, String expected) {
        var stored = subscribe(INFO.with(new FrameworkProfile(true, new TreeMap<>(Map.of(label, value)))));

        var relabelled = subscribe(PreviousDefaults.label(SERVICE, INFO, RecordedDefaults.of(stored, before04)));

        assertThat(RecordedDefaults.of(relabelled, false)).isEqualTo(expected);
    }

    private static Decided subscribe(FrameworkInfo info) {
        return DecidedAppliers.apply(
                Decided.EMPTY, new FrameworkSubscribed(new FrameworkId("f"), info, Optional.of(SERVICE)));
    }
}
