package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of a secret between the environments of an application, and secrets that are derived from another. */
class SecretCopiesTest {
    private static final String ROOT = "/moorage/v1";
    private static final String STAGING = "red/env.shop.staging";
    private static final String PREVIEW = "red/env.shop.pr-7";
    private static final String VALUE = "hunter2";

    /** Both users see all roles, but manage the secrets of only one. */
    private static final String ACLS = """
            {"manage_secrets":[
              {"principals":{"values":["stager"]},"roles":{"values":["%s"]}},
              {"principals":{"values":["previewer"]},"roles":{"values":["%s"]}},
              {"principals":{"values":["stager","previewer"]},"roles":{"type":"NONE"}}]}
            """.formatted(STAGING, PREVIEW);

    @TempDir
    private static Path data;

    private static RunningMaster master;
    private static Asker ops;

    @BeforeAll
    static void start() throws IOException {
        master = Asker.start(data, Acls.parse(ACLS), "ops", "stager", "previewer");
        ops = Asker.basic(master, "ops");
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    @ParameterizedTest
    @CsvSource({STAGING + "," + PREVIEW, "env.shop.staging,env.shop.pr-7", "red/db/env.shop.staging,red/env.shop.pr-8"})
    void shouldCopyTheNewestValueAndAddAVersionOnlyIfItDiffers(String from, String to) {
        // given
        set(ops, "db/pw", from, "old");
        set(ops, "db/pw", from, VALUE);

        // when
        copy(200, ops, "db/pw", from, to);
        copy(200, ops, "db/pw", from, to);
        set(ops, "db/pw", to, VALUE);

        // then: setting the same value has added no version either
        assertThat(version("db/pw", to)).isEqualTo(1);
        set(ops, "db/pw", from, "new");
        copy(200, ops, "db/pw", from, to);
        set(ops, "db/pw", to, "new");
        assertThat(version("db/pw", to)).isEqualTo(2);
        assertThat(version("db/pw", from)).isEqualTo(3);
    }

    @Test
    void shouldDeriveAValueOnlyFromASecretOfTheSameRoleThatTheCallerManages() {
        set(ops, "seed", STAGING, "key");
        var body = "{\"derived\": {\"from\": \"seed\", \"label\": \"app-1\", \"template\": \"a:{}@b\"}}";
        var path = ROOT + "/secrets/url?role=";

        assertThat(ops.ask("PUT", path + STAGING, body).statusCode()).isEqualTo(200);
        set(ops, "url", STAGING, "a:2fcfd0f60bc9713eb1f30080ae50dfd5cf82a1790751f4abf6116fccecda6e2f@b");

        assertThat(version("url", STAGING)).as("the same value adds no version").isEqualTo(1);
        assertThat(ops.ask("PUT", path + "red/env.shop.other", body).statusCode())
                .isEqualTo(409);
        assertThat(tokenFor("blue").ask("PUT", path + STAGING, body).statusCode())
                .isEqualTo(403);
    }

    @Test
    void shouldLetATeamCopyAndAuditBothRoles() {
        set(ops, "audited", STAGING, VALUE);

        copy(200, tokenFor("red"), "audited", STAGING, PREVIEW);

        assertThat(data.resolve("audit.log"))
                .content()
                .contains(JsonObject.of("name", "audited", "role", PREVIEW, "from", STAGING)
                        .encode())
                .doesNotContain(VALUE);
    }

    @ParameterizedTest
    @CsvSource({
        "red," + PREVIEW,
        STAGING + ",red",
        "red,red/child",
        STAGING + ",red/env.blog.staging",
        STAGING + ",blue/env.shop.pr-7",
        STAGING + ",env.shop.pr-7"
    })
    void shouldRejectRolesOfAnotherApplicationOrTeamEvenForAnAdministrator(String from, String to) {
        set(ops, "apart", from, VALUE);

        assertThat(copy(400, ops, "apart", from, to)).contains("same application and team");
    }

    @Test
    void shouldRequireTheRightToManageBothRoles() {
        set(ops, "guarded", STAGING, VALUE);

        assertThat(copy(403, Asker.basic(master, "previewer"), "guarded", STAGING, PREVIEW))
                .contains("secrets of role '%s'".formatted(STAGING));
        assertThat(copy(403, Asker.basic(master, "stager"), "guarded", STAGING, PREVIEW))
                .contains("secrets of role '%s'".formatted(PREVIEW));
        copy(403, tokenFor(STAGING), "guarded", STAGING, PREVIEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {PREVIEW, "blue"})
    void shouldRespondToAHiddenSecretAsToAnAbsentOne(String role) {
        var name = "hidden/" + role;
        var absent = copy(404, ops, name, STAGING, PREVIEW);
        set(ops, name, STAGING, VALUE);

        assertThat(copy(404, tokenFor(role), name, STAGING, PREVIEW)).isEqualTo(absent);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"a|{}", "a|{\"from\":5}", "a|{\"from\":\"-\"}", "a@1|{\"from\":\"env.shop.staging\"}"})
    void shouldRejectAnInvalidRequest(String name, String body) {
        var response = ops.ask("POST", "%s/secret-copies/%s?role=%s".formatted(ROOT, name, PREVIEW), body);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    }

    @Test
    void shouldRejectASecretWhoseKeyIsLost(@TempDir Path other) throws IOException {
        try (var first = RunningMaster.start(other, Map.of())) {
            Asker.nobody(first).ask("POST", ROOT + "/secret-key/rotate", "");
            set(Asker.nobody(first), "db", STAGING, VALUE);
        }
        Files.move(other.resolve("secret-keys"), other.resolve("lost"));

        try (var second = RunningMaster.start(other, Map.of())) {
            assertThat(copy(409, Asker.nobody(second), "db", STAGING, PREVIEW)).contains("lacks its key");
        }
    }

    private static Asker tokenFor(String role) {
        var body = JsonObject.of("principal", "member", "ttlSeconds", 600, "roles", List.of(role));
        var issued = ops.ask("POST", ROOT + "/tokens", body.encode());
        return Asker.bearer(master, new JsonObject(issued.body()).getString("token"));
    }

    private static void set(Asker caller, String name, String role, String value) {
        var response = caller.ask(
                "PUT",
                "%s/secrets/%s?role=%s".formatted(ROOT, name, role),
                JsonObject.of("value", value).encode());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static int version(String name, String role) {
        return ops.json("%s/secret-versions/%s?role=%s".formatted(ROOT, name, role))
                .getInteger("version");
    }

    /** Returns the response, which never has the value. A rejected copy must change no secret. */
    private static String copy(int status, Asker caller, String name, String from, String to) {
        var viewer = caller.master().equals(master) ? ops : caller;
        var before = viewer.json(ROOT + "/secrets").getJsonArray("secrets");
        var response = caller.ask(
                "POST",
                "%s/secret-copies/%s?role=%s".formatted(ROOT, name, to),
                JsonObject.of("from", from).encode());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).doesNotContain(VALUE);
        var after = viewer.json(ROOT + "/secrets").getJsonArray("secrets");
        if (status == 200) {
            assertThat(after)
                    .map(secret -> (JsonObject) secret)
                    .anyMatch(secret -> secret.getString("name").equals(name)
                            && secret.getString("role").equals(to));
        } else {
            assertThat(after).isEqualTo(before);
        }
        return response.body();
    }
}
