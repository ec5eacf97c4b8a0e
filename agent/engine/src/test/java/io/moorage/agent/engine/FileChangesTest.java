package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.statuses;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ConfigFile;
import io.moorage.api.template.FileTemplate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileChangesTest {
    private static final String TEXT = "{{range /db}}{{.host}}{{end}}";
    private static final ConfigFile HUP = FileTemplate.file(TEXT, Optional.of(new ConfigFile.Signal(1)));
    private static final Map<String, ConfigFile> FILES = Map.of(
            "hup",
            HUP,
            "other",
            HUP,
            "plain",
            FileTemplate.file(TEXT, Optional.empty()),
            "restart",
            FileTemplate.file(TEXT, Optional.of(new ConfigFile.Restart())));

    private final EngineHarness harness = EngineHarness.registered();

    @BeforeEach
    void start() {
        harness.launch(EngineHarness.task("t").toBuilder()
                .configFiles(new TreeMap<>(FILES))
                .build());
        harness.started("t");
        harness.acknowledge("t");
    }

    private List<AgentOutput> change(String... paths) {
        return harness.handle(new AgentInput.FilesChanged(harness.container("t"), List.of(paths)));
    }

    @Test
    void shouldSendEachSignalOnceAndNoneToAStoppingTask() {
        assertThat(change("plain")).isEmpty();
        assertThat(told(change("hup", "other", "plain"))).isEqualTo("main1");

        harness.kill("t");

        assertThat(change("hup")).isEmpty();
    }

    @Test
    void shouldReportAStaleFileOnceAndInEveryLaterStatus() {
        change("restart");
        assertThat(statuses(harness.after(FileChanges.QUIET)))
                .singleElement()
                .satisfies(status -> assertThat(status.container().orElseThrow().staleFiles())
                        .containsExactly("restart"));
        harness.acknowledge("t");

        change("restart");
        assertThat(harness.after(FileChanges.DELAY_MAX)).isEmpty();

        var health = harness.handle(new AgentInput.HealthChanged(harness.container("t"), true, false, ""));
        assertThat(statuses(health).getFirst().container().orElseThrow().staleFiles())
                .containsExactly("restart");
    }

    @Test
    void shouldDelayTheReportWhileTheFileKeepsChangingButNotForever() {
        var step = Duration.ofSeconds(5);
        for (int i = 1; i < FileChanges.DELAY_MAX.dividedBy(step); i++) {
            change("restart");
            assertThat(harness.after(step)).isEmpty();
        }

        change("restart");

        assertThat(statuses(harness.after(step))).hasSize(1);
    }
}
