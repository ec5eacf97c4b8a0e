package io.moorage.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SchedulerTest(WithSettingsTest.Factory.class)
@WithSettings("word=a=b")
class WithSettingsTest {
    static final class Factory implements SchedulerFactory, Configurable {
        private static final Setting<String> WORD = Setting.text("word", "the key to store");
        private String word = "";

        @Override
        public List<Setting<?>> settings() {
            return List.of(WORD);
        }

        @Override
        public void configure(Settings settings) {
            word = settings.get(WORD);
        }

        @Override
        public SchedulerDescription describe() {
            return new SchedulerDescription(
                    new FrameworkInfo("words", "", List.of(Role.DEFAULT), Duration.ofHours(1), Set.of(), "", ""),
                    List.of());
        }

        @Override
        public Scheduler create(Start start) {
            return delivery -> Batch.of(new SchedulerCall.Put(word, Blob.EMPTY));
        }
    }

    @Test
    void shouldApplyTheSettingsOfTheClass(SimulatedCluster cluster) {
        cluster.settle();
        assertThat(cluster.state()).containsOnlyKeys("a=b");
    }

    @Test
    @WithSettings("word=c")
    void shouldPreferTheSettingsOfTheMethod(SimulatedCluster cluster) {
        cluster.settle();
        assertThat(cluster.state()).containsOnlyKeys("c");
    }
}
