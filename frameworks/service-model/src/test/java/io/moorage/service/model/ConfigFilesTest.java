package io.moorage.service.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ConfigFile;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFilesTest {
    private static final String APP = """
            {"id": "web", "cmd": "true", "env": {"A": "1", "PW": {"secret": "pw"}}, "secrets": {"pw": {"source": "db"}, "key": {"source": "tls"}},
             "portDefinitions": [{"name": "http-alt"}], "files": %s,
             "container": {"type": "MESOS", "volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""";
    private static final String POD = """
            {"id": "web", "volumes": [{"name": "v"}], "containers": [{"name": "c", "exec": {"command": {"shell": "true"}},
             "volumeMounts": [{"name": "v", "mountPath": "data"}], "files": %s}]}""";

    private static Result<AppDefinition> read(String definition, String files) {
        return AppReader.readAppOrPod(
                ((Parsed.Document) JsonText.parse(definition.formatted(files.replace('\'', '"')))).node());
    }

    @Test
    void shouldKeepFilesInTheStoredDefinition() {
        var app = read(
                        APP,
                        "{'a': '{{A}} {{PORT_HTTP_ALT}} {{PORT0}} {{X:-}} {{secret key}}', 'b': {'text': '{{', 'template': false},"
                                + "'c': {'text': '{{range /a}}{{end}}', 'onChange': 'hup'}, 'd': {'text': '{{range /a}}{{end}}', 'onChange': 'restart'},"
                                + "'e': {'text': '{{range /a}}{{end}}', 'onChange': '40'}}")
                .toOptional()
                .orElseThrow();

        assertThat(app.spec().files()).containsEntry("b", ConfigFile.literal("{{"));
        assertThat(AppWriter.write(app).findValuesAsText("onChange")).containsExactly("SIGHUP", "restart", "40");
        assertThat(app.spec().secretNames()).containsExactly("db", "tls");
        assertThat(AppReader.readAppOrPod(AppWriter.write(app)).toOptional()).contains(app);
    }

    @Test
    void shouldKeepOnChangeOfASecretAndRejectASignalForAVariable() {
        var definition = """
                {"id":"a","cmd":"x","secrets":{"s":{"source":"db","onChange":%s}},"env":{"P":{"secret":"s"}}}""";

        var app = read(definition, "'restart'").toOptional().orElseThrow();

        assertThat(AppWriter.write(app).at("/secrets/s/onChange").asText()).isEqualTo("restart");
        assertThat(AppReader.readAppOrPod(AppWriter.write(app)).toOptional()).contains(app);
        assertThat(read(definition, "'HUP'").toString()).contains("A variable holds this secret");
        assertThat(read(definition, "'nothing'").toString()).contains("A variable holds this secret");
        assertThat(read(definition, "'reload'").toString()).contains("Must be 'nothing', 'restart' or a signal");
    }

    @Test
    void shouldNotAddTheFieldToOtherApps() {
        assertThat(AppWriter.write(read(APP, "{}").toOptional().orElseThrow()).has("files"))
                .isFalse();
    }

    @Test
    void shouldGiveEachContainerOfAPodItsFiles() {
        assertThat(read(POD, "{'a': 'b'}")
                        .toOptional()
                        .orElseThrow()
                        .tasks()
                        .getFirst()
                        .spec()
                        .files())
                .containsOnlyKeys("a");
        assertThat(read(POD, "{'data/a': 'b'}").toString()).contains("overlaps 'data'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'a': '\\n{{range /a}}'}    | Line 2 of the template: {{range}} has no {{end}}
            {'a': {'text': '{{A}}', 'onChange': 'HUP'}} | The file never changes
            {'a': {'text': '{{range /a}}{{end}}', 'onChange': 'reload'}} | Must be 'nothing', 'restart' or a signal
            {'a': '{{PW}}'}             | Write {{secret pw}}
            {'a': '{{secret other}}'}   | Line 1 of the template uses an undefined secret
            {'a': '{{ $labels.job }}'}  | set "template": false
            {'a': {'template': false}}  | Must be text, or an object
            {'../a': ''}                | Cannot put a file at '../a'
            {'/etc/a': ''}              | needs an image
            {'data/a': ''}              | overlaps 'data'
            """)
    void shouldRejectABadFileAtSubmission(String files, String message) {
        assertThat(read(APP, files))
                .isInstanceOf(Result.Refused.class)
                .asString()
                .contains(message);
    }
}
