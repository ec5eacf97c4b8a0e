package io.moorage.engines;

import static io.moorage.engines.EngineHost.PATH;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.HealthCheck;
import io.moorage.api.TaskSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Separate demands, generated secrets and the variables that only some components get. */
class TemplateFeaturesTest {
    private static final String TWO_SIZES = """
            'components': {'head': {'separateDemands': true}, 'worker': {'count': 0, 'max': %d},
              'big': {'command': 'serve', 'scalable': true, 'count': 0, 'max': %d, 'after': ['head'], 'demandFrom': 'head'}}""";

    private final EngineHost engine = new EngineHost();

    @Test
    void shouldRememberADemandForEachComponent() {
        engine.start(TWO_SIZES.formatted(4, 2));
        assertThat(engine.env("head-0").get("ENGINE_DEMANDS")).isEqualTo("worker:0:57 big:58:55");

        engine.report(engine.task("head-0"), 10 + 58 + 1);
        engine.report(engine.task("head-0"), 10 + 2);
        engine.converge();

        assertThat(engine.names()).containsExactly("big-0", "head-0", "worker-0", "worker-1");
    }

    @ParameterizedTest
    @CsvSource({"13,201", "14,422"})
    void shouldLimitSeparateDemandsToTheExitCodesOfACheck(int max, int status) {
        assertThat(engine.submit(TWO_SIZES.formatted(100, max)).status()).isEqualTo(status);
    }

    @Test
    void shouldSendEachDemandWithTheCheck(@TempDir Path sandbox) throws Exception {
        engine.start(TWO_SIZES.formatted(4, 2));
        var files = Files.createDirectory(sandbox.resolve(".engine"));
        Files.writeString(files.resolve("status"), "0\n");
        Files.writeString(files.resolve("demand-big"), "16\n");
        Files.writeString(files.resolve("demand-worker"), "12\n");
        var check = (HealthCheck.Command)
                engine.task("head-0").info().check().orElseThrow().probe();
        var command = new ProcessBuilder("sh", "-c", check.command().value());
        command.environment().put("MESOS_SANDBOX", sandbox.toString());

        var codes = new HashSet<Integer>();
        // A new round of repeats can begin between two runs.
        for (int run = 0; run < 3; run++) {
            codes.add(command.start().waitFor());
        }

        assertThat(codes).containsExactlyInAnyOrder(16, 12);
    }

    @Test
    void shouldGiveAllComponentsTheSameGeneratedSecret() {
        engine.start("'generatedSecrets': ['toy.key']");

        assertThat(engine.host.live()).hasSize(3).allSatisfy(task -> {
            assertThat(task.info().secretFiles().get("toy.key").name()).isEqualTo("generated/c/toy.key");
            assertThat(TaskSettings.of(task.info()).generatedSecrets()).containsExactly("generated/c/toy.key");
        });
    }

    @Test
    void shouldPreferTheDefinitionsOwnSecretFile() {
        engine.start("""
                'generatedSecrets': ['toy.key'], 'secrets': {'key': {'source': 'own'}},
                'container': {'type': 'MESOS', 'volumes': [{'containerPath': 'toy.key', 'secret': 'key'}]}""");

        var task = engine.task("head-0").info();
        assertThat(task.secretFiles().get("toy.key").name()).isEqualTo("own");
        assertThat(TaskSettings.of(task).generatedSecrets()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "['../key'] | Must be names of files",
                "['stdout'] | Must be names of files",
                "['peers'] | 'peers' is also",
                "['conf'], 'config': {'conf/a.xml': {'k': 'v'}} | 'conf' is also",
                "['data'], 'role': 'r', 'volume': 10 | 'data' is also"
            })
    void shouldRejectAGeneratedSecretWithoutAPathOfItsOwn(String fields, String error) {
        assertThat(engine.submit("'generatedSecrets': " + fields).body().toUtf8())
                .contains(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'command': 'serve $WORKER_MAX' | 5",
                "'files': {'limit': '{{WORKER_MAX}}'} | 5",
                "'requires': [{'check': 'test $WORKER_MAX', 'message': 'No.'}] | 5",
                "'command': 'serve $WORKER_MAX', 'env': {'WORKER_MAX': 'own'} | own",
                "'command': 'serve $WORKER_MAX_THREADS $BIG_WORKER_MAX' |"
            })
    void shouldGiveMaxOnlyToAHeadThatUsesIt(String head, String value) {
        var fields = "'components': {'head': {%s}, 'worker': {'max': %d}}";
        engine.start(fields.formatted(head, 4));
        var before = engine.task("head-0");

        engine.start(fields.formatted(head, 5));

        assertThat(engine.env("head-0").get("WORKER_MAX")).isEqualTo(value);
        assertThat(engine.task("head-0") != before).as("restarted").isEqualTo("5".equals(value));
    }

    @Test
    void shouldKillLeftoversOnlyAfterAStopHook() {
        engine.start("");

        assertThat(engine.settings("worker-0").killsLeftovers()).isTrue();
        assertThat(engine.settings("head-0").killsLeftovers()).isFalse();
    }

    @Test
    void shouldLaunchSlurmsControllerWithTheLimitsOfItsWorkers() {
        engine.host.request("POST", PATH, "{'id': 'c', 'template': 'slurm', 'components': {'worker': {'max': 4}}}");
        engine.converge();

        assertThat(engine.names()).containsExactly("controller-0");
        assertThat(engine.env("controller-0")).containsEntry("WORKER_MAX", "4").containsEntry("GPU_MAX", "0");
    }
}
