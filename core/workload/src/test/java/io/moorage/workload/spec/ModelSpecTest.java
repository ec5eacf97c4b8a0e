package io.moorage.workload.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ModelSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskModel;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelSpecTest {
    private static final FieldTable TABLE = BundledFields.job();

    private static ObjectNode job(String models) throws IOException {
        var json = models.replace("COMMIT", "a".repeat(40))
                .replace("DIGEST", "b".repeat(64))
                .replace('\'', '"');
        var job = TABLE.begin("j").put("command", "run");
        job.putObject("files").put("conf/a", "text");
        return job.set("models", new ObjectMapper().readTree(json));
    }

    private static TaskSpec read(ObjectNode definition) {
        var values = TABLE.read(definition);
        var spec = TaskFields.read(values, name -> false);
        values.requireValid();
        return spec;
    }

    @Test
    void shouldWriteWhatItReadsAndKeepTokensOutOfTheSecretsOfEachLaunch() throws IOException {
        var given = job("""
                {'a': {'url': 'hf://o/n', 'revision': 'v1', 'files': ['*.json'], 'exclude': ['x/'], 'token': {'secret': 'hf'},
                       'endpoint': 'https://hub.test', 'pinned': 'COMMIT'},
                 'b': {'url': 'hf://o/n', 'revision': 'COMMIT'},
                 'c/d': {'url': 's3://bucket/p', 'region': 'eu-west-1', 'pinned': 'DIGEST'},
                 '/e': {'url': 'https://h.test/m.gguf?sig=1', 'sha256': 'DIGEST'}}""");

        var spec = read(given);
        var written = TABLE.begin("j");
        TaskFields.write(written, spec, lost -> {});
        var task = new TaskBuilder(spec, Map.of()).build(new TaskId("t"), "t", new AgentId("a"));

        assertThat(written.get("models")).isEqualTo(given.get("models"));
        assertThat(task.models()).hasSize(4);
        assertThat(TaskModel.problem(task)).isEmpty();
        assertThat(task.secretReferences()).isEmpty();
        assertThat(spec.secretNames()).containsExactly("hf");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'w': 'hf://o/n'}                                             | set 'revision' to a commit
            {'w': {'url': 'hf://o/n', 'revision': 'main'}}                | Is not pinned
            {'w': {'url': 'hf://o/n', 'pinned': 'main'}}                  | Is not pinned
            {'w': 's3://bucket/p'}                                        | lists the objects
            {'w': 'https://h.test/m.gguf'}                                | Add 'sha256'
            {'w': 'file:///etc/passwd'}                                   | The URL must be
            {'w': 'hf://o/../n'}                                          | The URL must be
            {'w': 'https://h.test/a/..'}                                  | The URL must be
            {'w': 'https://user:password@h.test/m'}                       | without a password
            {'w': {'url': 'hf://o/n', 'endpoint': 'ftp://h.test'}}        | The endpoint must be
            {'w': {'url': 'hf://o/n', 'sha256': 'DIGEST'}}                | Only an HTTPS URL
            {'w': {'url': 'hf://o/n', 'region': 'x'}}                     | needs an s3://
            {'w': {'url': 's3://bucket', 'revision': 'COMMIT'}}           | needs an hf://
            {'w': {'url': 'https://h.test/m', 'files': ['a']}}            | names one file
            {'w': {'url': 'hf://o/n', 'token': {'secret': '../x'}}}       | Invalid secret name
            {'../w': {'url': 'hf://o/n', 'revision': 'COMMIT'}}           | must name a new directory
            {'stdout': {'url': 'hf://o/n', 'revision': 'COMMIT'}}         | must name a new directory
            {'conf': {'url': 'hf://o/n', 'revision': 'COMMIT'}}           | overlaps 'conf/a'
            """)
    void shouldRejectWithTheFix(String models, String message) {
        assertThatThrownBy(() -> read(job(models))).hasMessageContaining(message);
    }

    @Test
    void shouldRejectATaskThatBypassesTheFormat() throws IOException {
        var spec = read(job("{'w': {'url': 'hf://o/n', 'revision': 'COMMIT'}}"));
        var task = new TaskBuilder(spec, Map.of()).build(new TaskId("t"), "t", new AgentId("a"));
        var model = task.models().getFirst();
        var floating = new ModelSource("hf://o/n", "main", List.of(), List.of(), Optional.empty(), Optional.empty());
        var volume = ContainerInfo.process(List.of(new ContainerInfo.Volume("/srv", "w", true)), List.of(), List.of());

        assertThat(Stream.of(
                        task.toBuilder().models(List.of(new TaskModel("w", floating, Optional.empty()))),
                        task.toBuilder().models(Collections.nCopies(TaskModel.MODELS_MAX + 1, model)),
                        task.toBuilder().container(Optional.of(volume))))
                .allMatch(invalid -> TaskModel.problem(invalid.build()).isPresent());
    }
}
