package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workdir.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Running a Compose file in the older syntax must not lose data, or hand it to another project. */
class ProjectDataTest {
    private static final String VOLUMES = "volumes: {a: , b: , renamed: {name: a}, c: {name: p_c}, p_c: {name: c}}";
    private static final String PROJECT = """
            name: p
            volumes: {a: }
            services:
              db:
                image: pg:16
                container_name: a_db
                expose: [5432]
                environment: {PG_DB: shop, PG_PASSWORD: sesame, LEVEL: 1}
                volumes: ['a:/d']
              app: {image: 'h:5000/a:1'}
              # more
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            volumes: ['/srv/db:/d'], x-moorage: {constraints: []} | true  | of the agent
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[hostname, IS, a]]} | true  | of the agent
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[hostname, UNIQUE]]} | true  | leaves its data behind
            volumes: ['/srv/db:/d'], x-moorage: {constraints: [[rack, IS, a]]} | true  | leaves its data behind
            volumes: ['/srv/db:/d']                               | true  | leaves its data behind
            volumes: ['/srv/db:/d:ro']                            | false | of the agent
            volumes: ['/var/run/docker.sock:/d']                  | false | of the agent
            volumes: ['/srv/db:/d'], deploy: {mode: global}, restart: always | false | of the agent
            """)
    void shouldNotRunTwoCopiesOfAServiceThatWritesToItsAgent(String settings, boolean stopsFirst, String warning) {
        var translation = new Translation(directory, 4);

        var json = translation.web(settings).json();

        assertThat(json.at("/upgradeStrategy/minimumHealthCapacity").asDouble(1))
                .isEqualTo(stopsFirst ? 0 : 1);
        assertThat(json.at("/upgradeStrategy/maximumOverCapacity").asDouble(1)).isEqualTo(stopsFirst ? 0 : 1);
        assertThat(translation.warnings.getLast()).contains(warning);
    }

    @Test
    void shouldWarnOfAHostDirectoryThatTwoServicesUse() {
        var translation = new Translation(directory, 4);

        translation.web("volumes: ['/srv/a/b:/d:ro']", "  writer: {image: w, volumes: ['/srv/a:/d']}");

        assertThat(translation.warnings)
                .anyMatch(warning -> warning.contains("'services.web.volumes[0]' leaves its data behind"));
    }

    @ParameterizedTest
    @CsvSource({
        "a, b, true",
        "a, a, false",
        "a, renamed, false",
        "p_c, c, false",
        "./x, a, false",
        "./x, ./y/../x, false",
        "./x, ./y, true",
        "a, ./x, true"
    })
    void shouldNeverGiveAVolumeTheDataOfAnother(String before, String after, boolean rejected) {
        var translation = new Translation(directory, 4);
        translation.store(translation.web("volumes: ['%s:/d']".formatted(before), VOLUMES));
        var next = translation.web("volumes: ['%s:/d/']".formatted(after), VOLUMES);

        assertThat(catchThrowable(() -> StoredProject.checkVolumes(next)) instanceof FailedException)
                .isEqualTo(rejected);
    }

    @ParameterizedTest
    @CsvSource({"true, volumes: [a:/d], true", "false, volumes: [a:/d], false", "true, init: false, false"})
    void shouldRejectOrReportAFileFromAnotherSource(boolean byDirectory, String settings, boolean rejected) {
        var translation = new Translation(directory, 4);
        var first = translation.web(settings, VOLUMES);
        first.correct("/labels/" + StoredProject.SOURCE_LABEL, "/a/docker");
        translation.store(first);
        var next = translation.web(settings, VOLUMES);

        StoredProject.checkSource(next, "/a/docker", byDirectory, translation.warnings::add);
        var failure = catchThrowable(
                () -> StoredProject.checkSource(next, "/b/docker", byDirectory, translation.warnings::add));

        assertThat(failure instanceof FailedException).isEqualTo(rejected);
        assertThat(translation.warnings).hasSize(rejected ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            pg:16      | pg:17@sha256:1  |
            h:5000/a:1 | h:5000/a        |
            LEVEL: 1   | LEVEL: 2        |
            app:       | `# app:`        |
            `# more`   | more: {image: m} |
            a_db       | b_db            | is also named
            pg:16      | mysql:8         | has the image 'pg'
            h:5000/a:1 | h:5000/b:1      | has the image 'h:5000/a'
            _DB: shop  | _DB: blog       | has another PG_DB
            sesame     | other           | has another PG_PASSWORD
            app:       | site:           | it has '/p/app'
            """)
    void shouldKeepTheVolumesOfRelease04FromAnotherProject(String before, String after, String difference) {
        var translation = new Translation(directory, 4);
        translation.services(PROJECT).forEach(translation::store);
        var next = new UnrecordedProject(translation.project(), translation.services(PROJECT.replace(before, after)));

        var failure = catchThrowable(() -> next.check("/b", false));

        if (difference == null) {
            assertThat(failure).isNull();
        } else {
            assertThat(((FailedException) failure).why()).contains(difference).doesNotContain("sesame");
        }
    }

    @ParameterizedTest
    @CsvSource({"/a, mysql, false", "/b, pg, true"})
    void shouldTakeTheSourceOfAProjectOfRelease04FromAnUpdatedService(String source, String image, boolean rejected) {
        var translation = new Translation(directory, 4);
        var first = translation.services(PROJECT);
        first.getLast().correct("/labels/" + StoredProject.SOURCE_LABEL, "/a");
        first.forEach(translation::store);
        var next = new UnrecordedProject(translation.project(), translation.services(PROJECT.replace("pg", image)));

        assertThat(catchThrowable(() -> next.check(source, true)) instanceof FailedException)
                .isEqualTo(rejected);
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

        var json =
                new Translation(directory, 4).web("volumes: ['./data:/data']").json();

        assertThat(json.findValues("persistent")).hasSize(1);
        assertThat(json.has("files")).isFalse();
        assertThat(json.at("/env/MOORAGE_CREATE_DIRECTORIES").asText()).isEqualTo(created);
    }

    @Test
    void shouldWarnIfAStoredServiceCannotGetThatVolume() throws IOException {
        write("data/db/.gitkeep", "");
        var translation = new Translation(directory, 4);
        translation.store(translation.web("init: false"));

        assertThat(translation.web("volumes: ['./data:/data']").json().findValues("persistent"))
                .isEmpty();
        assertThat(translation.warnings.getFirst()).contains("loses its data", "moor rm /p/web");
    }

    @ParameterizedTest
    @CsvSource({"mem, 1, false", "instances, 2, false", "mem, 2, true"})
    void shouldNotRestartAServiceWhoseDataHasNoVolume(String field, int value, boolean rejected) throws IOException {
        write("data/db/.gitkeep", "");
        var translation = new Translation(directory, 4);
        translation.store(translation.web("init: false"));
        var web = translation.web("volumes: ['./data:/data/']");
        var plan = Json.object();
        plan.putObject("before").put(field, 1);
        plan.putObject("after").put(field, value);

        var data = translation.translated.getLast().olderMounts().unsavedData(web);

        assertThat(data).contains("/data");
        assertThat(
                        catchThrowable(() -> Updates.checkUnsavedData(web, "/data", new Answer("POST", 200, plan, "")))
                                instanceof FailedException)
                .isEqualTo(rejected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCorrectAServiceOfRelease04OnlyWhenItChanges(boolean changed) {
        var translation = new Translation(directory, 4);
        translation.store(translation.web("init: false"));
        var web = translation.web("volumes: ['/srv/db:/d']");

        new Updates(definition -> plan(changed), translation.warnings::add).keepUnchanged(web);

        assertThat(web.json().path("upgradeStrategy").size()).isEqualTo(changed ? 2 : 0);
        assertThat(web.json().path("labels").size()).isEqualTo(changed ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "'image: app:1, build: .', false, true",
        "'image: app:1, pull_policy: always', false, true",
        "image: app:latest, false, true",
        "image: host:5000/app, false, true",
        "image: app:latest, true, false",
        "image: host:5000/app:1, false, false",
        "'image: app@sha256:1, build: .', false, false"
    })
    void shouldSayThatARebuiltTagIsNotDeployed(String settings, boolean changed, boolean warned) {
        var translation = new Translation(directory, 4);
        var web = translation.web(settings);

        new Updates(definition -> plan(changed), translation.warnings::add).warnOfSameTag(web, plan(changed));

        assertThat(translation.warnings.stream().filter(warning -> warning.contains("change the tag")))
                .hasSize(warned ? 1 : 0);
    }

    private static Answer plan(boolean changed) {
        JsonNode json = Json.read("{\"before\":{\"mem\":1},\"after\":{\"mem\":%d}}".formatted(changed ? 2 : 1));
        return new Answer("POST", 200, json, "");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
    }
}
