package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.HealthCheck;
import io.moorage.api.ImageSettings;
import io.moorage.api.TaskSettings;
import io.moorage.api.task.DockerVariables;
import io.moorage.api.task.SettingVariables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageSettingsTest extends FormatScenario {
    private static final String FIELDS = """
            'image':{'name':'db','stopSignal':true,'internal':true,'createDirectories':['/d/a','/d/b'],'emptyVolumes':'/d',
                     'aliases':{'kv':'/shop/redis','db':'/shop/db'},'hiddenServices':'/shop/'},
            'health':{'fromImage':true}""";

    private static final String VARIABLES = """
            'image':'db','health':{'command':': the HEALTHCHECK of the image'},
            'env':{'MOORAGE_USE_STOP_SIGNAL':'true','MOORAGE_INTERNAL_NETWORK':'true',
                   'MOORAGE_CREATE_DIRECTORIES':'/d/a:/d/b','MOORAGE_EMPTY_VOLUMES':'/d',
                   'MOORAGE_SERVICE_ALIASES':'kv=/shop/redis, db=/shop/db','MOORAGE_HIDDEN_SERVICES':'/shop/'}""";

    @ParameterizedTest
    @ValueSource(strings = {FIELDS, VARIABLES})
    void shouldTellTheAgentTheSettings(String fields) {
        start(fields);

        var task = host.live().getFirst().info();
        assertThat(TaskSettings.of(task).image())
                .isEqualTo(new ImageSettings(
                        true,
                        true,
                        List.of("/d/a", "/d/b"),
                        List.of("/d"),
                        new TreeMap<>(Map.of("db", "/shop/db", "kv", "/shop/redis")),
                        Optional.of("/shop/")));
        assertThat(task.command().environment()).doesNotContainKey(SettingVariables.INTERNAL_NETWORK);
        assertThat(((HealthCheck.Command) task.healthCheck().orElseThrow().probe())
                        .command()
                        .value())
                .isEqualTo(DockerVariables.IMAGE_HEALTHCHECK);
    }

    @Test
    void shouldShowStoredVariablesAsFieldsAndRestartNothing() {
        start(VARIABLES);
        var before = running();
        host.restart();

        assertThat(stored().toString()).contains("stopSignal", "fromImage").doesNotContain("MOORAGE_");
        assertThat(run(FIELDS, 200).required("changed").asBoolean()).isFalse();
        pass(20);
        assertThat(running()).hasSize(1).isEqualTo(before);
    }

    @Test
    void shouldStoreWhatThePreviousReleaseCanRead() {
        start(FIELDS);

        assertThat(host.committed().get("app:/web").toUtf8())
                .contains(
                        SettingVariables.INTERNAL_NETWORK,
                        "db=/shop/db,kv=/shop/redis",
                        DockerVariables.IMAGE_HEALTHCHECK)
                .doesNotContain("stopSignal", "internal", "createDirectories", "emptyVolumes", "aliases", "fromImage");
    }

    @Test
    void shouldConvertAnAppWithTheVariablesWithoutARestart() {
        var app = "{'id':'/web','container':{'docker':{'image':'db'}},'env':{'MOORAGE_USE_STOP_SIGNAL':'true'}}";
        send("POST", "/v2/apps", app, 201);
        pass(3);
        var before = running();

        var converted = stored();
        send("PUT", KIND, converted.toString(), 200);
        pass(20);

        assertThat(converted.at("/image/stopSignal").asBoolean()).isTrue();
        assertThat(running()).hasSize(1).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'image':{'name':'a','emptyVolumes':'data'}                    | /image/emptyVolumes
            'image':{'name':'a','createDirectories':'/a:/b'}              | /image/createDirectories
            'image':{'name':'a','aliases':{'db':'/a,b=/c'}}               | /image/aliases
            'command':'a','health':{'fromImage':true}                     | /health/fromImage
            'image':'a','port':80,'health':{'fromImage':true,'path':'/a'} | /health/fromImage
            """)
    void shouldRejectInvalidSettings(String fields, String path) {
        assertThat(run(fields, 422).at("/details/0/path").asText()).isEqualTo(path);
    }
}
