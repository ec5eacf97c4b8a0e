package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The defaults of the Compose specification, beside what release 0.4 wrote. A dash stands for an absent field. */
class ComposeDefaultsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            init: false                          | /taskKillGracePeriodSeconds            | 10               | -
            stop_grace_period: 0s                | /taskKillGracePeriodSeconds            | 0                | 0
            init: false                          | /env                                   | {"MOORAGE_USE_STOP_SIGNAL":"true"} | -
            stop_signal: SIGINT                  | /env/MOORAGE_USE_STOP_SIGNAL           | true             | true
            init: false                          | /labels/MOORAGE_RESTART                | on-failure       | -
            restart: no                          | /labels/MOORAGE_RESTART                | on-failure       | -
            restart: "on-failure:3"              | /labels/MOORAGE_RESTART                | on-failure       | -
            restart: always                      | /labels/MOORAGE_RESTART                | -                | -
            restart: unless-stopped              | /labels/MOORAGE_RESTART                | -                | -
            deploy: {restart_policy: {delay: 1s}} | /labels/MOORAGE_RESTART               | -                | -
            restart: always, deploy: {restart_policy: {condition: none}} | /labels/MOORAGE_RESTART | on-failure | -
            init: false                          | /maxLaunchDelaySeconds                 | 60               | -
            init: false                          | /instances                             | 1                | 1
            init: false                          | /everyAgent                            | -                | -
            init: false                          | /upgradeStrategy | {"minimumHealthCapacity":0.0,"maximumOverCapacity":0.0} | -
            scale: 2                             | /upgradeStrategy | {"minimumHealthCapacity":0.5,"maximumOverCapacity":0.0} | -
            deploy: {update_config: {order: start-first}} | /upgradeStrategy              | -                | -
            x-moorage: {upgradeStrategy: {canaries: 1}} | /upgradeStrategy                | {"canaries":1}   | {"canaries":1}
            init: false                          | /labels/MOORAGE_ADDRESS_VARIABLES      | false            | false
            network_mode: host                   | /labels/MOORAGE_ADDRESS_VARIABLES      | false            | false
            expose: [80]                         | /labels/MOORAGE_ADDRESS_VARIABLES      | false            | -
            expose: [80]                         | /env/HOST                              | -                | 0.0.0.0
            expose: [80]                         | /env/PORT                              | -                | 80
            init: false                          | /container/portMappings                | []               | -
            ports: [80]                          | /container/portMappings/0/protocol     | tcp              | tcp
            init: false                          | /networks/0/mode                       | container/bridge | container/bridge
            init: false                          | /args                                  | -                | -
            init: false                          | /user                                  | -                | -
            command: a                           | /container/docker                      | {"image":"w"}    | {"image":"w"}
            init: false                          | /resourceLimits | {"cpus":"unlimited","mem":"unlimited"} | {"cpus":"unlimited","mem":"unlimited"}
            healthcheck: {test: a}               | /healthChecks/0/intervalSeconds        | 30               | 30
            healthcheck: {test: a}               | /healthChecks/0/timeoutSeconds         | 30               | 30
            healthcheck: {test: a}               | /healthChecks/0/maxConsecutiveFailures | 1000000          | 3
            healthcheck: {interval: 2s}          | /healthChecks/0/command/value | : the HEALTHCHECK of the image | -
            healthcheck: {disable: true}         | /healthChecks                          | -                | -
            init: false                          | /healthChecks                          | -                | -
            healthcheck: {test: a}               | /healthChecks/0/delaySeconds           | 5                | 5
            volumes: ['/srv/a:/a']               | /container/volumes/0/mode              | RW               | RW
            volumes: ['/srv/a:/a', '/srv/b:/b:ro'] | /env/MOORAGE_CREATE_DIRECTORIES      | /a:/b            | -
            volumes: [{type: bind, source: /srv/a, target: /a}] | /env/MOORAGE_CREATE_DIRECTORIES | /a       | -
            volumes: [{type: bind, source: /srv/a, target: /a, bind: {create_host_path: false}}] | /env/MOORAGE_CREATE_DIRECTORIES | - | -
            volumes: ['/var/run/docker.sock:/d'] | /env/MOORAGE_CREATE_DIRECTORIES        | -                | -
            """)
    void shouldGiveAService(String settings, String pointer, String now, String before) {
        assertThat(text(new Translation(directory, 5).web(settings).json().at(pointer)))
                .isEqualTo(now);
        assertThat(text(new Translation(directory, 4).web(settings).json().at(pointer)))
                .isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: [-path, /m, up]     | ["-path","/m","up"] | -
            init: false                  | []                  | -
            entrypoint: [e, f], command: g | ["f","g"]         | e
            """)
    void shouldRunAnAwaitedServiceWithItsEntrypoint(String settings, String args, String entrypoint) {
        var job = new Translation(directory, 5)
                .web(settings, "  app: {image: a, depends_on: {web: {condition: service_completed_successfully}}}")
                .json();

        assertThat(job.has("command")).isFalse();
        assertThat(text(job.path("args"))).isEqualTo(args);
        assertThat(text(job.at("/container/docker/parameters/0/value"))).isEqualTo(entrypoint);
    }

    @ParameterizedTest
    @CsvSource({"4, 5, '', false", "5, 4, '', true", "4, 4, 0.5, true", "5, 5, 0.4, false"})
    void shouldKeepTheDefaultsOfAStoredProjectUnlessTheFileChooses(
            int createdWith, int cluster, String chosen, boolean expected) {
        var translation = new Translation(directory, cluster);
        translation.store(new Translation(directory, createdWith).web("init: false"));

        var services = translation.services("name: p\nservices: {added: {image: a}, web: {image: w}}\n"
                + (chosen.isEmpty() ? "" : "x-moorage: {defaults: %s}".formatted(chosen)));

        assertThat(services).map(Service::composeDefaults).containsExactly(expected, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5 | init: false                  | healthy | : the HEALTHCHECK of the image | -      | -
            4 | init: false                  | healthy | -                              | -      | waits only until
            5 | healthcheck: {disable: true} | healthy | -                              | -      | waits only until
            5 | healthcheck: {test: a}       | healthy | a                              | -      | -
            5 | healthcheck: {test: a}       | started | a                              | /p/web | -
            4 | healthcheck: {test: a}       | started | a                              | -      | not only started
            """)
    void shouldWaitForHealthOnlyOnRequest(
            int release, String settings, String condition, String check, String started, String warning) {
        var translation = new Translation(directory, release);

        var web = translation.web(
                settings, "  app: {image: a, depends_on: {web: {condition: service_%s}}}".formatted(condition));

        var app = translation.translated.getLast().services().getLast().json();
        assertThat(text(web.json().at("/healthChecks/0/command/value"))).isEqualTo(check);
        assertThat(text(app.at("/labels/MOORAGE_STARTED_DEPENDENCIES"))).isEqualTo(started);
        assertThat(translation.warnings.stream().filter(line -> line.contains("waits")))
                .hasSize(warning.equals("-") ? 0 : 1)
                .allMatch(line -> line.contains(warning));
    }

    @ParameterizedTest
    @CsvSource({"init: false, 1", "mem_limit: 2g, 0"})
    void shouldNameTheMemoryLimitOfAJobThatSetsNone(String settings, int warnings) {
        var translation = new Translation(directory, 5);

        translation.web(settings, "  app: {image: a, depends_on: {web: {condition: service_completed_successfully}}}");

        assertThat(translation.warnings.stream().filter(line -> line.contains("reserves 1024 MiB")))
                .hasSize(warnings);
    }

    @Test
    void shouldWarnThatAFailureStillRestarts() {
        var translation = new Translation(directory, 5);

        translation.web("restart: 'no'");

        assertThat(translation.warnings).singleElement().asString().contains("that fails always restarts");
    }

    private static String text(JsonNode value) {
        return value.isMissingNode() ? "-" : value.isContainerNode() ? Json.compact(value) : value.asText();
    }
}
