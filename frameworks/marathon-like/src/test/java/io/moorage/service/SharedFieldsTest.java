package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedFieldsTest {
    private static final String KINDS = "/moorage/v1/workloads/";
    private static final String OLD = "sha256:" + "a".repeat(64);
    private static final String NEW = "sha256:" + "b".repeat(64);
    private static final String FIELDS = "'command':'new','image':'img','workdir':'%s'".formatted(NEW);

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @ParameterizedTest
    @ValueSource(strings = {"'cmd':'old'", "'args':['old']", "'cmd':'old','container':{'docker':{'image':'old'}}"})
    void shouldReplaceTheOlderSpellings(String before) {
        run(before);

        var app = run(FIELDS);

        assertThat(app.path("cmd").asText()).isEqualTo("new");
        assertThat(app.path("args")).isEmpty();
        assertThat(app.at("/container/docker/image").asText()).isEqualTo("img");
        assertThat(uris(app)).containsExactly("bundle:" + NEW);
    }

    @Test
    void shouldReadThemBesideMarathonsFields() {
        assertThat(run("'cmd':'old','image':'a'").at("/container/docker/image").asText())
                .isEqualTo("a");
        assertThat(run("'cmd':'old','image':'b','sharedFields':true")
                        .at("/container/docker/image")
                        .asText())
                .isEqualTo("b");
    }

    @Test
    void shouldKeepWhatAPartialUpdateOmits() {
        run("'cmd':'x','workdir':'%s','uris':['http://h/a'],'container':{'type':'MESOS','volumes':[%s]}"
                .formatted(OLD, "{'hostPath':'/h','containerPath':'/c','mode':'RO'}"));

        var app = run("'image':'img'");
        assertThat(app.at("/container/type").asText()).isEqualTo("DOCKER");
        assertThat(app.at("/container/volumes/0/hostPath").asText()).isEqualTo("/h");
        assertThat(uris(app)).containsExactly("bundle:" + OLD, "http://h/a");
        assertThat(uris(run("'workdir':'%s'".formatted(NEW)))).containsExactly("bundle:" + NEW, "http://h/a");
        assertThat(uris(run("'fetch':[{'uri':'http://h/b'}]"))).containsExactly("bundle:" + NEW, "http://h/b");
        assertThat(uris(run("'uris':['http://h/c']"))).containsExactly("bundle:" + NEW, "http://h/c");
        assertThat(uris(run("'workdir':null"))).containsExactly("http://h/c");
    }

    @Test
    void shouldIgnoreThemInMarathonsRoutes() {
        assertThat(host.request("POST", "/v2/apps", "{'id':'web','kind':'service','args':['old'],%s}".formatted(FIELDS))
                        .status())
                .isEqualTo(201);
        assertThat(host.request("PUT", "/v2/apps/web?force=true", "{'instances':2,%s}".formatted(FIELDS))
                        .status())
                .isEqualTo(200);

        assertThat(host.get("/v2/apps/web").toString()).contains("old").doesNotContain("new", "\"img\"", NEW);
    }

    @Test
    void shouldReadThemInTheEditorsRouteOnlyWithAKind() {
        var path = "/v2/definition?dryRun=true";

        assertThat(host.request("POST", path, "{'id':'web','kind':'service',%s}".formatted(FIELDS))
                        .body()
                        .toUtf8())
                .contains("new", "img", NEW);
        assertThat(host.request("POST", path, "{'id':'web','cmd':'old',%s}".formatted(FIELDS))
                        .body()
                        .toUtf8())
                .contains("old")
                .doesNotContain(NEW);
    }

    @Test
    void shouldGiveAPodsWorkdirToTheContainersWithoutOne() {
        var container = "{'name':'%s','exec':{'command':{'shell':'x'}},'resources':{'cpus':1,'mem':32}%s}";
        var pod = "{'kind':'pod','id':'/p','workdir':'%s','containers':[%s,%s]}"
                .formatted(
                        OLD, container.formatted("a", ""), container.formatted("b", ",'workdir':'%s'".formatted(NEW)));

        assertThat(host.request("POST", KINDS + "pod", pod.replace(NEW, ".")).status())
                .isEqualTo(422);
        assertThat(host.request("POST", KINDS + "pod", pod).status()).isEqualTo(201);

        assertThat(host.get("/v2/pods/p").findValuesAsText("uri")).containsExactly("bundle:" + OLD, "bundle:" + NEW);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'cmd':'x','workdir':'.'", "'cmd':'x','workdir':[]", "'cmd':'x','image':{}", "'command':['x']"})
    void shouldRejectInvalidValues(String fields) {
        for (var path : List.of(KINDS + "service", "/v2/definition")) {
            assertThat(host.request("POST", path, "{'kind':'service','id':'/web',%s}".formatted(fields))
                            .status())
                    .as(path)
                    .isIn(400, 422);
        }
    }

    private JsonNode run(String fields) {
        var response = host.request(
                "POST", KINDS + "service?force=true", "{'kind':'service','id':'/web',%s}".formatted(fields));
        assertThat(response.status()).as(response.body().toUtf8()).isIn(200, 201);
        return host.get("/v2/apps/web").path("app");
    }

    private static List<String> uris(JsonNode app) {
        return app.path("fetch").findValuesAsText("uri");
    }
}
