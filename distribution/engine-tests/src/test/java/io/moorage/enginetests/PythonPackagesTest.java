package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ray and Dask come from the field {@code python}, and their workers have its other packages. */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("uv")
class PythonPackagesTest {
    private static final String EXTRA = "iniconfig==2.0.0";
    private static final String WORK =
            "lambda: (__import__(\"os\").environ[\"MESOS_SANDBOX\"], __import__(\"iniconfig\").__file__)";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ray  | default  | head      | import ray; print(*ray.get(ray.remote(%s).remote()))
            dask | complete | scheduler | import distributed; print(*distributed.Client().submit(%s).result())
            """)
    void shouldRunAJobThatImportsAListedPackageOnAWorker(
            String engine, String extras, String head, String program, @TempDir Path home) throws Exception {
        // given the wheels, because the host has no route to an index
        var example = Example.of(engine);
        var requirement = "%s[%s]==%s"
                .formatted(engine, extras, example.json().remove("version").asText());
        var wheels = Shell.CACHE.resolve("wheels");
        // The versions are resolved for all platforms, so Windows' packages are needed too.
        Shell.create(home)
                .run("python3 -m pip download -q -d %s '%s' %s colorama tzdata".formatted(wheels, requirement, EXTRA));

        try (var host = new OfflineHost()) {
            Files.writeString(
                    host.file("requirements.txt"),
                    String.join("\n", "--no-index", "--find-links " + wheels, requirement, EXTRA));

            // when
            var cluster = host.run(example.with(
                    "{'python': 'requirements.txt', 'components': {'worker': {'scale': {'min': 1, 'max': 1}}}}"));
            var output = host.shell.run("moor exec %s -- bin/run python3 -c '%s'"
                    .formatted(cluster.tasks(head).getFirst(), program.formatted(WORK)));

            // then
            assertThat(output)
                    .contains(
                            cluster.sandbox(cluster.tasks("worker").getFirst()).toString())
                    .containsPattern("/work/python/\\S+/iniconfig/");
        }
    }
}
