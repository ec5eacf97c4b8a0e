package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DockerOptions;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What tasks get by default. */
class DefaultsTest {
    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.world().allowHeldOffers();
        var resources = Resources.of(8, 8192, 0)
                .plus(Resources.of(Map.of(Resources.GPUS, Value.Scalar.of(8))))
                .with(Resources.PORTS, Value.Ranges.of(31000, 31099));
        host.world().addAgent("a", resources, Map.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
             'gpus':1                       | 2 | 0 |
             'gpus':4                       | 2 |   | 4
             'gpus':4,'env':{'PET_NPROC_PER_NODE':'1'} | 2 | | 1
             'gpus':4,'torchVariables':false|   |   |
            """)
    void shouldSetTheVariablesOfTorch(String fields, String size, String localRank, String processes) {
        host.submit("{'id':'j','command':'x','array':2,'gang':true,%s}".formatted(fields));
        host.world().restart();
        host.start();

        assertThat(host.live()).hasSize(2).allSatisfy(member -> {
            assertThat(member.variable("GANG_SIZE")).isEqualTo("2");
            assertThat(member.variable("WORLD_SIZE")).isEqualTo(size);
            assertThat(member.variable("MASTER_ADDR") == null).isEqualTo(size == null);
            assertThat(member.variable("LOCAL_RANK")).isEqualTo(localRank);
            assertThat(member.variable("PET_NPROC_PER_NODE")).isEqualTo(processes);
        });
    }

    @Test
    void shouldGiveTasksUnbufferedPythonLargeSharedMemoryAndProcessGroups() {
        host.submit("{'id':'job','command':'x','image':'i','reuse':true}");
        host.start();

        var task = host.live().getFirst();
        assertThat(task.variable("PYTHONUNBUFFERED")).isEqualTo("1");
        assertThat(task.info().labels()).containsKey(DockerOptions.LARGE_SHM_LABEL);
        assertThat(task.info().command().value()).contains("setsid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'env':{'PYTHONUNBUFFERED':'own'}", "'matrix':{'PYTHONUNBUFFERED':['own']}"})
    void shouldLeaveTheBufferingOfPythonToAJobThatSetsIt(String field) {
        host.submit("{'id':'j','command':'x',%s}".formatted(field));
        host.start();

        assertThat(host.live().getFirst().variable("PYTHONUNBUFFERED")).isEqualTo("own");
    }
}
