package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.workdir.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Running a Compose file must not lose data, or hand it to another project. */
class ProjectDataTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            volumes: ['/srv/db:/d'], x-moorage: {constraints: []} | 0%  | of the agent
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[hostname, IS, a]]} | 0% | of the agent
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[hostname, UNIQUE]]} | 0% | leaves its data behind
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[rack, IS, a]]} | 0% | leaves its data behind
            volumes: ['/srv/db:/d']                               | 0%  | keeps the service on agent
            volumes: ['/srv/db:/d:ro']                            | 50% | of the agent
            volumes: ['/var/run/docker.sock:/d']                  | 50% | of the agent
            """)
    void shouldNotRunTwoCopiesOfAServiceThatWritesToItsAgent(String settings, String keep, String warning) {
        var translation = new Translation(directory);

        translation.web("scale: 2, " + settings);

        assertThat(translation.field("web", "/update/keep")).isEqualTo(keep);
        assertThat(translation.warnings.getLast()).contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'', true", "'x-moorage: {defaults: 0.5}', true"})
    void shouldNeverReplaceAnAppThatHasPersistentVolumes(String extension, boolean takeOver) {
        var translation = new Translation(directory);
        translation.storeApp("{'containerPath': '/var/db', 'persistent': {'size': 1024}}");

        var failure = replace(
                translation, translation.web("volumes: ['a:/var/db']", "volumes: {a: }\n" + extension), takeOver);

        assertThat(failure.orElseThrow().why()).contains("persistent volumes");
        assertThat(failure.orElseThrow().remedy())
                .containsSubsequence(
                        "moor volume adopt /p/web",
                        "'/var/db' as {name: p.web__var_db-0, external: true}",
                        "--take-over");
    }

    @ParameterizedTest
    @CsvSource({
        "init: false, false, false",
        "volumes: [/d], false, true",
        "volumes: [./absent:/d], false, true",
        "volumes: [/d], true, true"
    })
    void shouldReplaceAnAppWithoutVolumesUnlessItsContainerHasTheData(
            String settings, boolean takeOver, boolean rejected) {
        var translation = new Translation(directory);
        translation.storeApp("");

        var failure = replace(translation, translation.web(settings), takeOver);

        assertThat(failure.map(FailedException::remedy).orElse(""))
                .matches(rejected ? ".*tar -c /d > web.tar.*'moor rm /p/web' and retry." : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  side: {image: s, network_mode: 'service:web'}"})
    void shouldNameAllDataInAContainerUntilItsServiceIsRemoved(String others) {
        var translation = new Translation(directory);
        translation.storeApp("");
        var web = translation.web("volumes: [/d, /e]", others);

        assertThat(replace(translation, web, true).orElseThrow().remedy()).contains("tar -c /d /e >");

        translation.stored.clear();
        assertThat(replace(translation, web, false)).isEmpty();
    }

    @Test
    void shouldSaveTheDataInAContainerBeforeAnAdoptionReplacesIt() {
        var translation = new Translation(directory);
        translation.storeApp("{'containerPath': '/var/db', 'persistent': {'size': 1024}}");

        var failure = replace(translation, translation.web("volumes: ['a:/var/db', /d]", "volumes: {a: }"), true);

        assertThat(failure.orElseThrow().remedy()).containsSubsequence("tar -c /d > web.tar", "moor volume adopt");
    }

    @ParameterizedTest
    @CsvSource({"/a, false", "/b, true"})
    void shouldReplaceAnAppOnlyFromItsOwnSource(String source, boolean rejected) {
        var translation = new Translation(directory);
        translation.storeApp("").putObject("labels").put(StoredProject.SOURCE_LABEL, source);

        assertThat(replace(translation, translation.web("init: false"), false).isPresent())
                .isEqualTo(rejected);
    }

    @Test
    void shouldAcceptOnlyTheDefaultsThatAllProjectsHave() {
        var translation = new Translation(directory);

        assertThat(translation.web("init: false", "x-moorage: {defaults: 0.5}").json())
                .isEqualTo(translation.web("init: false").json());
        assertThat(translation.warnings).isEmpty();
        assertThatThrownBy(() -> translation.web("init: false", "x-moorage: {defaults: 0.4}"))
                .hasMessageContaining("must be absent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://example.org/team/shop.git",
                "https://ci:sesame@example.org/team/shop",
                "git@example.org:team/shop.git",
                "ssh://git@example.org:2222/team/shop.git/"
            })
    void shouldGiveAllClonesOneSourceWithoutCredentials(String url) throws IOException {
        write(".git/HEAD", "ref: refs/heads/main\n");
        write(".git/objects/.keep", "");
        write(".git/refs/.keep", "");
        write(".git/config", "[remote \"origin\"]\nurl = " + url);
        write("docker/compose.yaml", "");

        assertThat(new Git(Map.of(), warning -> {}).origin(directory.resolve("docker")))
                .isEqualTo("example.org/team/shop/docker");
    }

    @ParameterizedTest
    @CsvSource({"/dev/fd/63, ''", "/proc/self/fd/11, ''", "/dev/stdin, ''", "-, ''", "docker/compose.yaml, docker"})
    void shouldGiveAPipeTheSourceOfTheWorkingDirectory(String file, String source) {
        assertThat(ComposeRun.sourceDirectory(file)).isEqualTo(Path.of(source).toAbsolutePath());
    }

    @ParameterizedTest
    @CsvSource({"db/.gitkeep, /data/db", "a/b/.gitignore, /data/a/b", ".placeholder, ''"})
    void shouldGiveAVolumeToADirectoryWithOnlyPlaceholders(String file, String created) throws IOException {
        write("data/" + file, "");

        var json = new Translation(directory).web("volumes: ['./data:/data']").json();

        assertThat(json.at("/volumes/~1data/name").asText()).isEqualTo("p_dir.data");
        assertThat(json.at("/image/createDirectories/0").asText()).isEqualTo(created);
    }

    private static Optional<FailedException> replace(Translation translation, Service service, boolean takeOver) {
        return Optional.ofNullable(catchThrowableOfType(
                FailedException.class,
                () -> translation
                        .project()
                        .checkReplacement(service, StoredProject.source("/a"), takeOver, source -> source)));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
    }
}
