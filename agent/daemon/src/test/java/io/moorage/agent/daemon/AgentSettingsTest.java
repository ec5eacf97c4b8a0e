package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.codec.ResourceText;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentSettingsTest {
    @Test
    void shouldFindWhatTheHostHasAndLetTheOperatorOverrule(@TempDir Path work) throws Exception {
        // when
        var found = Host.resources(work);
        var overruled = ResourceText.over(found, "cpus:2;gpus:1");

        // then
        assertThat(found.byName()).containsKeys(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.PORTS);
        assertThat(overruled.units(Resources.CPUS)).isEqualTo(2);
        assertThat(overruled.units("gpus")).isEqualTo(1);
        assertThat(overruled.units(Resources.MEM)).isEqualTo(found.units(Resources.MEM));
        assertThat(ResourceText.attributes("rack:r1")).containsEntry("rack", new Value.Text("r1"));
        assertThat(Host.bootId()).hasSize(36);
    }
}
