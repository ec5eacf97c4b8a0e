package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.Resources;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskSettings;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    private static final String ROOT = "/moorage/v1/secrets";
    private static final String VERSIONS = "/moorage/v1/secret-versions";
    private static final String ROTATE = "/moorage/v1/secret-key/rotate";
    private static final String BODY = "{\"value\":\"hunter2\"}";

    private static final String HIDE_ROLES = """
{"view_roles":[{"principals":{"values":["guest"]},"roles":{"type":"NONE"}}]}""";

    @TempDir
    private Path data;

    @Test
    void shouldConfineTenantsAndNeverRepeatAValue() throws IOException {
        try (var master = Asker.start(data, Acls.parse(HIDE_ROLES), "ops", "guest")) {
            var ops = Asker.basic(master, "ops");
            var issued = ops.ask(
                    "POST", "/moorage/v1/tokens", "{\"principal\":\"r\",\"ttlSeconds\":600,\"roles\":[\"red\"]}");
            var red = Asker.bearer(master, new JsonObject(issued.body()).getString("token"));

            expect(200, ops, "PUT", "/theirs?role=blue", BODY);
            expect(200, red, "PUT", "/db/pw", BODY);
            expect(403, Asker.basic(master, "guest"), "PUT", "/theirs?role=blue", BODY);
            expect(403, red, "PUT", "/theirs?role=blue", BODY);
            expect(403, red, "DELETE", "/theirs?role=blue", "");
            expect(403, red, "DELETE", "/absent?role=blue", "");
            assertThat(red.json(VERSIONS + "/db/pw").getInteger("version")).isEqualTo(1);
            assertThat(red.ask("GET", VERSIONS + "/theirs?role=blue", "").statusCode())
                    .isEqualTo(404);
            assertThat(red.ask("POST", VERSIONS + "/theirs?role=blue", "{\"to\":1}")
                            .statusCode())
                    .isEqualTo(404);
            for (var path : List.of("/", "/a@1", "/a%20b", "/.a", "/a?role=-")) {
                expect(400, red, "PUT", path, BODY);
            }
            for (var body : List.of(
                    "hunter2",
                    "{}",
                    "{\"value\":\"\"}",
                    "{\"value\":[\"hunter2\"]}",
                    "{\"base64\":\"hunter2!\"}",
                    BODY.replace("2", "2".repeat(65_536)))) {
                expect(400, red, "PUT", "/a", body);
            }

            expect(400, red, "PUT", "/b", "{\"value\":5}");
            expect(400, red, "PUT", "/", BODY);

            assertThat(red.json(ROOT).encode()).contains("db/pw").doesNotContain("theirs", "hunter2");
            assertThat(red.ask("POST", ROTATE, "").statusCode()).isEqualTo(403);
            assertThat(Asker.basic(master, "guest").ask("POST", ROTATE, "").statusCode())
                    .isEqualTo(403);
            assertThat(data.resolve("secret-keys")).doesNotExist();
            var keyId = rotate(ops);
            assertThat(ops.json(ROOT).encode()).contains(keyId);
            assertThat(red.json(ROOT).encode()).doesNotContain(keyId);
            expect(200, ops, "DELETE", "/db/pw?role=red", "");
            expect(404, red, "DELETE", "/db/pw", "");
            assertThat(data.resolve("audit.log"))
                    .content()
                    .contains("\"asked\":{\"name\":\"b\",\"role\":\"red\"},\"status\":400")
                    .contains(keyId)
                    .doesNotContain("hunter2");
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldFinishARotationAfterAFailoverAndOnAMasterThatWasDown() throws IOException {
        var places = SeveralMasters.freePlaces(3);
        var configs = new ArrayList<MasterConfig>();
        for (var place : places) {
            configs.add(RunningMaster.config(data.resolve("m" + place.port()), Map.of())
                    .listeningOn(HttpConfig.on(place.host(), place.port())));
        }
        var thirdConfig = configs.get(2).joining(places.subList(0, 1));
        try (var first = RunningMaster.start(configs.get(0));
                var second = new RunningMaster(Master.start(configs.get(1).joining(places.subList(0, 1))));
                var third = new RunningMaster(Master.start(thirdConfig))) {
            // given a rotation before two masters join, and more secrets than one round encrypts
            var leader = Asker.nobody(first);
            var earlier = rotate(leader);
            for (int i = 0; i < 210; i++) {
                expect(200, leader, "PUT", "/s" + i, BODY);
            }
            for (var place : places.subList(1, 3)) {
                Await.eventually(
                        "the master is added",
                        () -> leader.ask("PUT", "/moorage/v1/masters/" + place, "")
                                        .statusCode()
                                == 200);
            }
            assertThat(data.resolve(
                            "m%d/secret-keys/%s.key".formatted(places.get(2).port(), earlier)))
                    .exists();
            third.master.close();

            // when
            var keyId = rotate(leader);
            assertThat(leader.json(ROOT).getJsonObject("key").getJsonArray("mastersWithoutKey"))
                    .containsExactly(places.get(2).toString());
            first.master.close();

            // then
            try (var back = new RunningMaster(Master.start(thirdConfig))) {
                var done = Pattern.compile(keyId + "[^}]*\"pending\":0");
                Await.eventually(
                        "all secrets have the new key",
                        () -> done.matcher(back.get(ROOT).body()).find());
                Await.eventually(
                        "the master has the key",
                        () -> Files.exists(data.resolve(
                                "m%d/secret-keys/%s.key".formatted(places.get(2).port(), keyId))));
                assertThat(second.get(ROOT).body()).doesNotContain("\"keyAvailable\":false");
            }
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldNeverFallBackToAnOlderKey() throws IOException {
        var config = RunningMaster.config(data, Map.of());
        try (var master = RunningMaster.start(config)) {
            rotate(Asker.nobody(master));
            expect(200, Asker.nobody(master), "PUT", "/db", BODY);
        }
        Files.move(data.resolve("secret-keys"), data.resolve("lost"));

        try (var master = RunningMaster.start(config)) {
            assertThat(master.get(ROOT).body()).contains("\"keyAvailable\":false");
            expect(503, Asker.nobody(master), "PUT", "/db", BODY);
            rotate(Asker.nobody(master));
            expect(200, Asker.nobody(master), "PUT", "/db", BODY);
            assertThat(master.get(ROOT).body()).contains("\"keyAvailable\":true");
        }
    }

    private static String rotate(Asker caller) {
        var response = caller.ask("POST", ROTATE, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body()).getString("id");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldKeepAGeneratedKeyWhenOneMasterGrowsToThree() throws IOException {
        var places = SeveralMasters.freePlaces(3);
        var configs = new ArrayList<MasterConfig>();
        for (var place : places) {
            configs.add(RunningMaster.config(data.resolve("m" + place.port()), Map.of())
                    .listeningOn(HttpConfig.on(place.host(), place.port())));
        }
        try (var first = RunningMaster.start(configs.get(0));
                var second = new RunningMaster(Master.start(configs.get(1).joining(places.subList(0, 1))));
                var third = new RunningMaster(Master.start(configs.get(2).joining(places.subList(0, 1))))) {
            expect(200, Asker.nobody(first), "PUT", "/db", BODY);
            for (var place : places.subList(1, 3)) {
                Await.eventually(
                        "the master is added",
                        () -> Asker.nobody(first)
                                        .ask("PUT", "/moorage/v1/masters/" + place, "")
                                        .statusCode()
                                == 200);
            }

            first.master.close();

            for (var master : List.of(second, third)) {
                Await.eventually(
                        "the new leader has the key",
                        () -> master.get(ROOT).body().contains("\"keyAvailable\":true"));
            }
        }
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldMoveSecretsToTheKeyOfANewClusterSecret() throws Exception {
        var config = RunningMaster.config(data, Map.of());
        try (var master = RunningMaster.start(config)) {
            expect(200, Asker.nobody(master), "PUT", "/db", BODY);
        }
        var file = data.resolve("cluster.secret");
        var keyId = new Keyring(ClusterSecret.create(file), Optional.empty(), data.resolve("none")).currentId();

        var secured = RunningMaster.start(config.asking(IdentityConfig.OPEN.with(file)));
        try (secured) {
            Await.eventually(
                    "the secret has the new key",
                    () -> new ProcessBuilder(
                                            "grep",
                                            "-rq",
                                            keyId,
                                            data.resolve("registry").toString())
                                    .start()
                                    .waitFor()
                            == 0);
        }

        try (var withoutKey = RunningMaster.start(config)) {
            assertThat(withoutKey.get(ROOT).body()).contains("\"keyAvailable\":false");
        }
    }

    @Test
    void shouldGiveAnAgentOnlyTheSecretsOfItsTask() throws IOException {
        var reference = new SecretReference("db", Optional.of("pw"));
        try (var master = RunningMaster.start(data, Map.of("f", launching(reference, List.of())));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));
            expect(200, Asker.nobody(master), "PUT", "/db", BODY);
            assertThat(resolve(agent, task, reference).problem())
                    .contains("not a JSON object")
                    .doesNotContain("hunter2");

            expect(
                    200,
                    Asker.nobody(master),
                    "PUT",
                    "/db",
                    JsonObject.of("value", "{\"pw\":\"x\"}").encode());

            assertThat(resolve(agent, task, reference).values()).containsExactly(Blob.utf8("x"));
            assertThat(resolve(agent, task, new SecretReference("db", Optional.empty()))
                            .values())
                    .isEmpty();
            try (var other = FakeAgent.current(master.port(), "b", Resources.of(0, 0, 1))) {
                assertThat(resolve(other, task, reference).values()).isEmpty();
            }
        }
    }

    @Test
    void shouldGenerateASecretOnceAndKeepAValueThatIsSet() throws IOException {
        var reference = new SecretReference("generated/c/key", Optional.empty());
        var framework = launching(reference, List.of(reference.name()));
        try (var master = RunningMaster.start(data, Map.of("f", framework));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));
            assertThat(resolve(agent, task, reference).problem()).contains("being generated");
            Await.until(
                    "the secret is stored",
                    () -> !resolve(agent, task, reference).values().isEmpty());
            var first = resolve(agent, task, reference).values();
            assertThat(first.getFirst().toUtf8()).matches("[0-9a-f]{64}");
            assertThat(resolve(agent, task, reference).values()).isEqualTo(first);

            expect(200, Asker.nobody(master), "PUT", "/generated/c/key", BODY);

            assertThat(resolve(agent, task, reference).values()).containsExactly(Blob.utf8("hunter2"));
        }
    }

    @ParameterizedTest
    @CsvSource({"generated/c/key,other,it does not exist", "db@1,db@1,version 1 does not exist"})
    void shouldGenerateOnlyTheNewestVersionOfARequestedSecret(String name, String generated, String problem)
            throws IOException {
        var reference = new SecretReference(name, Optional.empty());
        var framework = launching(reference, List.of(generated));
        try (var master = RunningMaster.start(data, Map.of("f", framework));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));

            assertThat(resolve(agent, task, reference).problem()).contains(problem);
        }
    }

    @Test
    void shouldGiveATaskExactlyTheVersionThatItNames() throws IOException {
        var reference = new SecretReference("db@2", Optional.empty());
        try (var master = RunningMaster.start(data, Map.of("f", launching(reference, List.of())));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));
            var caller = Asker.nobody(master);
            set(caller, "one", "one");
            assertThat(resolve(agent, task, reference).problem()).contains("'db'", "version 2 does not exist");

            set(caller, "two", "three");
            assertThat(resolve(agent, task, reference).values()).containsExactly(Blob.utf8("two"));

            expect(200, caller, "DELETE", "/db", "");
            set(caller, "four", "five");
            assertThat(resolve(agent, task, reference).problem())
                    .contains("version 2 is no longer kept", "'moor secret history db'");
        }
    }

    @Test
    void shouldRollBackToAVersionWhoseFirstKeyIsRetired() throws IOException {
        String retired;
        try (var master = RunningMaster.start(data, Map.of())) {
            var caller = Asker.nobody(master);
            retired = rotate(caller);
            set(caller, "one", "two");
            rotate(caller);
            Await.until(
                    "all versions have the new key",
                    () -> caller.json(ROOT).getJsonObject("key").getInteger("pending") == 0);
        }
        Files.delete(data.resolve("secret-keys/%s.key".formatted(retired)));

        var reference = new SecretReference("db", Optional.empty());
        try (var master = RunningMaster.start(data, Map.of("f", launching(reference, List.of())));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));
            var caller = Asker.nobody(master);

            assertThat(caller.ask("POST", VERSIONS + "/db", "{\"to\":1}").statusCode())
                    .isEqualTo(200);

            assertThat(resolve(agent, task, reference).values()).containsExactly(Blob.utf8("one"));
            assertThat(caller.json(VERSIONS + "/db").getJsonArray("versions"))
                    .extracting(version -> ((JsonObject) version).getInteger("version"))
                    .containsExactly(3, 2, 1);
            assertThat(caller.ask("POST", VERSIONS + "/db", "{\"to\":9}").statusCode())
                    .isEqualTo(409);
            assertThat(caller.ask("POST", VERSIONS + "/other", "{\"to\":1}").statusCode())
                    .isEqualTo(404);
        }
    }

    private static void set(Asker caller, String... values) {
        for (var value : values) {
            expect(200, caller, "PUT", "/db", JsonObject.of("value", value).encode());
        }
    }

    private static TestFramework launching(SecretReference reference, List<String> generated) {
        return new TestFramework("f", "/f").answering(delivery -> {
            if (!(delivery.event() instanceof SchedulerEvent.Offers offers)) {
                return Batch.NOTHING;
            }
            var offer = offers.offers().getFirst();
            var task = TestFramework.task("t", offer.agentId(), Asker.OF_AGENT, "true").toBuilder()
                    .secrets(new TreeMap<>(Map.of("PW", reference)))
                    .settings(TaskSettings.NONE.withGeneratedSecrets(generated))
                    .build();
            return Batch.of(new SchedulerCall.Accept(
                    List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE));
        });
    }

    private static ToAgent.SecretValues resolve(FakeAgent agent, TaskKey task, SecretReference reference) {
        agent.say(new ToMaster.ResolveSecrets(1, task, false, List.of(reference)));
        return agent.await(ToAgent.SecretValues.class);
    }

    private static void expect(int status, Asker caller, String method, String path, String body) {
        var response = caller.ask(method, ROOT + path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(status);
        assertThat(response.body()).doesNotContain("hunter2");
    }
}
