package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Tokens;
import io.moorage.trust.ClusterSecret;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens let their bearer in until they expire or are revoked, also over the death of a master. */
class TokensTest {
    private static final String TOKENS = "/moorage/v1/tokens";
    private static final String ADMIN = ",\"admin\":true";
    private static final String STATE = "/moorage/v1/state";

    @TempDir
    private Path data;

    private static JsonObject issue(Asker who, String more) {
        var answer = who.ask("POST", TOKENS, "{\"principal\":\"ann\",\"ttlSeconds\":600%s}".formatted(more));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return new JsonObject(answer.body());
    }

    private static int status(Asker who, String method, String path) {
        return who.ask(method, path, "").statusCode();
    }

    @Test
    void shouldRequireARoleOrAnExplicitChoice() throws Exception {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            for (var access : new String[] {
                "",
                ",'roles':[]",
                ",'admin':false,'readOnly':false",
                ",'admin':true,'roles':['red']",
                ",'admin':true,'readOnly':true"
            }) {
                var answer = ops.ask(
                        "POST",
                        TOKENS,
                        "{'principal':'ann','ttlSeconds':600%s}"
                                .formatted(access)
                                .replace('\'', '"'));
                assertThat(answer.statusCode()).as(access).isEqualTo(400);
                assertThat(answer.body()).contains("--admin");
            }
            assertThat(ops.json(TOKENS).getJsonArray("tokens")).isEmpty();
        }
    }

    @Test
    void shouldLetInUntilRevokedAndAcrossARestart() throws Exception {
        JsonObject kept;
        JsonObject revoked;
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            // given
            var ops = Asker.basic(master, "ops");
            kept = issue(ops, ADMIN);
            revoked = issue(ops, ADMIN);
            var ann = Asker.bearer(master, revoked.getString("token"));
            assertThat(status(ann, "GET", STATE)).isEqualTo(200);
            assertThat(status(Asker.basic(master, "ann", revoked.getString("token")), "GET", "/state"))
                    .as("tools that know only Basic send it as a password")
                    .isEqualTo(200);
            var stream = RunningMaster.HTTP.send(
                    ann.request("GET", "/moorage/v1/events", "").build(), HttpResponse.BodyHandlers.ofInputStream());

            // when
            assertThat(status(ops, "DELETE", TOKENS + "/" + revoked.getString("id")))
                    .isEqualTo(200);

            // then: with the next request, and soon for what was still being answered
            assertThat(status(ann, "GET", STATE)).isEqualTo(401);
            assertThat(ends(stream.body())).isTrue();
            assertThat(ops.ask("GET", TOKENS, "").body())
                    .contains(kept.getString("id"))
                    .doesNotContain(revoked.getString("id"), "moor1.");
        }
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            assertThat(status(Asker.bearer(master, kept.getString("token")), "GET", STATE))
                    .isEqualTo(200);
            assertThat(status(Asker.bearer(master, revoked.getString("token")), "GET", STATE))
                    .isEqualTo(401);
        }
        for (var file : new String[] {"audit.log", "audit-tasks.log"}) {
            assertThat(Files.readString(data.resolve(file)))
                    .doesNotContain(kept.getString("token"), revoked.getString("token"));
        }
    }

    private static boolean ends(InputStream stream) {
        try (stream) {
            while (stream.read() >= 0) {
                // what was on its way
            }
            return true;
        } catch (IOException brokenOff) {
            return true;
        }
    }

    @Test
    void shouldTellAReadOnlyTokenWhyItIsDenied() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            var reader = Asker.bearer(
                    master,
                    issue(ops, ",\"readOnly\":true,\"roles\":[\"team\"]").getString("token"));

            assertThat(reader.ask("POST", "/board/x", "{}").body()).contains("Your token is read-only.");
            assertThat(reader.ask("GET", "/moorage/v1/rules", "").body()).contains("Your token is read-only.");
            assertThat(reader.ask("GET", "/board/x", "").body()).contains("limited to the roles [team]");
        }
    }

    @Test
    void shouldConfineItsBearer() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            // given
            var ops = Asker.basic(master, "ops");
            var looks = Asker.bearer(master, issue(ops, ",\"readOnly\":true").getString("token"));
            var ofTeam =
                    Asker.bearer(master, issue(ops, ",\"roles\":[\"team\"]").getString("token"));
            var limit = "{\"limits\":{\"cpus\":1}}";

            // when / then
            assertThat(status(looks, "GET", STATE)).isEqualTo(200);
            assertThat(looks.ask("PUT", "/moorage/v1/quota/team", limit).statusCode())
                    .isEqualTo(403);
            assertThat(looks.ask(
                                    "POST",
                                    "/api/v1",
                                    "{\"type\":\"UPDATE_WEIGHTS\",\"update_weights\":{\"weight_infos\":[{\"role\":\"team\",\"weight\":2.0}]}}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(ofTeam.ask("PUT", "/moorage/v1/quota/team/web", limit).statusCode())
                    .isEqualTo(200);
            var denied = ofTeam.ask("PUT", "/moorage/v1/quota/other", limit);
            assertThat(denied.statusCode()).isEqualTo(403);
            assertThat(denied.body())
                    .contains("is not authorized to perform this action", "limited to the roles [team]");
            assertThat(ofTeam.ask("GET", STATE, "").body()).doesNotContain("\"board\"");
            assertThat(status(ofTeam, "GET", "/board/x")).isEqualTo(403);
            assertThat(ofTeam.ask("POST", TOKENS, "{\"principal\":\"ann\",\"ttlSeconds\":600,\"admin\":true}")
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void shouldNotReadNullAsAllRolesOrWriteAccess() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            for (var field : List.of("roles", "readOnly")) {
                var body = "{\"principal\":\"ann\",\"ttlSeconds\":600,\"%s\":null}".formatted(field);

                var response = Asker.basic(master, "ops").ask("POST", TOKENS, body);

                assertThat(response.statusCode()).isEqualTo(400);
                assertThat(response.body()).contains("'%s' must be".formatted(field));
            }
        }
    }

    @Test
    void shouldLetTheOwnerOfTheSecretInForMinutes() throws IOException {
        // given: lists that let nobody do anything
        try (var master = Asker.start(data, Acls.parse("{\"permissive\":false}"), "ops")) {
            var tokens = new Tokens(ClusterSecret.read(data.resolve("secret")));
            var now = Instant.now();

            // when / then
            assertThat(status(Asker.basic(master, "ops"), "POST", TOKENS)).isEqualTo(400);
            assertThat(Asker.basic(master, "ops")
                            .ask("POST", TOKENS, "{\"principal\":\"ann\",\"ttlSeconds\":600,\"admin\":true}")
                            .statusCode())
                    .isEqualTo(403);
            issue(Asker.bearer(master, tokens.ownersFrom(now)), ADMIN);
            assertThat(status(Asker.bearer(master, tokens.ownersFrom(now.minus(Duration.ofMinutes(6)))), "GET", TOKENS))
                    .isEqualTo(401);
            var strangers = new Tokens(ClusterSecret.create(data.resolve("other")));
            assertThat(status(Asker.bearer(master, strangers.ownersFrom(now)), "GET", TOKENS))
                    .isEqualTo(401);
        }
    }
}
