package io.moorage.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.master.Master;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningMasterTest {
    @Test
    void shouldRequireEveryModuleThatIsShipped() {
        assertThat(RunningMaster.MODULES).containsExactlyInAnyOrderElementsOf(Master.installedModules());
    }

    @Test
    void shouldNotStartWithoutAModule() {
        assertThatThrownBy(() -> RunningMaster.requireModules(List.of("HistoryModule")))
                .isInstanceOf(FailedException.class);
    }
}
