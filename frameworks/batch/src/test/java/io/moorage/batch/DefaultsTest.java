package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DockerOptions;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.scheduler.ClusterDefaults;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What tasks get under the defaults of each release. */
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
            0.2     | 'gpus':0                       |   |   |
            0.3     | 'gpus':0                       |   |   |
            0.3     | 'torchVariables':true          | 2 | 0 |
            0.3     | 'outputs':['m'],'outputsFrom':0| 2 | 0 |
            0.3     | 'ports':1                      | 2 | 0 |
            0.3+0.4 | 'gpus':4                       | 2 | 0 |
            0.4     | 'gpus':4                       | 2 | 0 |
            0.5     | 'gpus':1                       | 2 | 0 |
            0.5     | 'gpus':4                       | 2 |   | 4
            0.5     | 'gpus':4,'env':{'PET_NPROC_PER_NODE':'1'} | 2 | | 1
            0.5     | 'gpus':4,'torchVariables':false|   |   |
            """)
    void shouldSetTheVariablesOfTorch(String defaults, String fields, String size, String localRank, String processes) {
        use(defaults);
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

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.3+0.4", "0.4", "0.5"})
    void shouldKeepTheDefaultsUnderWhichAWorkloadWasCreated(String defaults) {
        var stored = "{'id':'stored','command':'x','image':'i','reuse':true,'parameters':[]}";
        var flow = "{'id':'flow','image':'i','steps':[{'name':'a','command':'x'}%s]}";
        use(defaults);
        host.submit("{'id':'job','command':'x','image':'i','reuse':true}");
        host.submit(flow.formatted(""));
        host.request("PUT", "/_stored/stored", stored);

        use("0.5");
        host.request("PUT", "/_stored/stored", stored);
        host.request("POST", "/_stored/stored/runs", "{'id':'run'}");
        host.request("PUT", "/flow", flow.formatted(",{'name':'b','command':'x'}"));
        host.submit("{'id':'new','command':'x','image':'i','reuse':true}");

        assertThat(host.start()).containsExactlyInAnyOrder("job", "run", "flow--a", "flow--b", "new");
        assertThat(host.live()).allSatisfy(task -> {
            boolean current = defaults.equals("0.5") || task.job().equals("new");
            assertThat(task.variable("PYTHONUNBUFFERED")).isEqualTo(current ? "1" : null);
            assertThat(task.info().labels().containsKey(DockerOptions.LARGE_SHM_LABEL))
                    .isEqualTo(current);
            assertThat(task.info().command().value().contains("setsid"))
                    .isEqualTo(current && !task.job().startsWith("flow"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"'env':{'PYTHONUNBUFFERED':'own'}", "'matrix':{'PYTHONUNBUFFERED':['own']}"})
    void shouldLeaveTheBufferingOfPythonToAJobThatSetsIt(String field) {
        host.submit("{'id':'j','command':'x',%s}".formatted(field));
        host.start();

        assertThat(host.live().getFirst().variable("PYTHONUNBUFFERED")).isEqualTo("own");
    }

    private void use(String defaults) {
        host.world().withDefaults(ClusterDefaults.parse(defaults).orElseThrow());
    }
}
