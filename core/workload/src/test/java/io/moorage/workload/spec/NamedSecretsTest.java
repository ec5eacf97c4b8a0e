package io.moorage.workload.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.SecretReference;
import io.moorage.api.SecretRules;
import io.moorage.api.TaskId;
import io.moorage.api.TaskModel;
import io.moorage.api.TaskSettings;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedSecretsTest {
    private static final FieldTable TABLE = BundledFields.job();

    @Test
    void shouldPassVersionsAndGeneratedNamesToTheTaskAndWriteThemBack() throws IOException {
        var spec = read(job("""
                'image': {'name': 'a', 'login': 'login@4'},
                'env': {'A': {'secret': 'a', 'generate': true}, 'B': {'secret': 'b@1'}},
                'files': {'c': {'secret': 'c', 'generate': true}, 'd': '{{secret d@20}}'},
                'models': {'w': {'url': 'hf://o/n', 'revision': '%s', 'token': {'secret': 'hub@2'}}}""".formatted("a".repeat(40))));

        var task = new TaskBuilder(spec, Map.of()).build(new TaskId("t"), "t", new AgentId("a"));
        var written = TABLE.begin("j");
        TaskFields.write(written, spec, lost -> {});

        assertThat(task.secretReferences())
                .extracting(SecretReference::name)
                .containsExactly("a", "b@1", "c", "login@4", "d@20");
        assertThat(SecretRules.problem(task)).isEmpty();
        assertThat(TaskModel.problem(task)).isEmpty();
        assertThat(TaskSettings.of(task).generatedSecrets()).containsExactly("a", "c");
        assertThat(read(written).secrets()).isEqualTo(spec.secrets());
    }

    @Test
    void shouldAcceptVersionsInABuild() throws IOException {
        var build = job("'buildOnly': true, 'build': {'context': 'sha256:%s', 'login': 'a@2', 'secrets': {'id': 'b@3'}}"
                .formatted("a".repeat(64)));

        assertThat(read(build).secretNames()).containsExactly("a@2", "b@3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'env': {'A': {'secret': 'a@0'}}                                  | Invalid version
            'env': {'A': {'secret': 'a@'}}                                   | Invalid version
            'env': {'A': {'secret': 'a@1@2'}}                                | Invalid version
            'files': {'f': '{{secret a@99999999999}}'}                       | Invalid version
            'env': {'A': {'secret': '@1'}}                                   | Invalid secret name
            'env': {'A': {'secret': 'a@1', 'generate': true}}                | cannot have 'generate'
            'files': {'f': {'secret': 'a@1'}}, 'secrets': {'a@1': 'SIGHUP'}  | cannot have 'onChange'
            'files': {'f': {'text': 'a', 'generate': true}}                  | Needs 'secret'
            """)
    void shouldReject(String fields, String problem) {
        assertThatThrownBy(() -> read(job(fields))).hasMessageContaining(problem);
    }

    private static ObjectNode job(String fields) throws IOException {
        return TABLE.begin("j").setAll((ObjectNode) new ObjectMapper().readTree("{" + fields.replace('\'', '"') + "}"));
    }

    private static TaskSpec read(ObjectNode definition) {
        var values = TABLE.read(definition);
        var spec = TaskFields.read(values, name -> false);
        values.requireValid();
        return spec;
    }
}
