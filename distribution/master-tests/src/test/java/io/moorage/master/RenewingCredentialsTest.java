package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Tokens;
import io.moorage.master.server.Sequence;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.trust.ClusterSecret;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renewing credentials and their tokens, against a master whose ACLs hide metrics and flags. */
class RenewingCredentialsTest {
    private static final String SESSIONS = "/moorage/v1/credentials/sessions/";
    private static final String MASTERS = "/moorage/v1/masters";
    private static final Acls ACLS = Acls.parse("""
            {"get_endpoints": [{"principals": {"type": "ANY"}, "paths": {"type": "NONE"}}],
             "view_flags": [{"principals": {"values": ["ops"]}, "flags": {"type": "ANY"}},
                            {"principals": {"type": "ANY"}, "flags": {"type": "NONE"}}]}""");

    @TempDir
    private static Path data;

    private static RunningMaster master;

    @BeforeAll
    static void start() throws IOException {
        master = Asker.start(data, ACLS, "ops", "clerk");
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    private static HttpResponse<String> create(String who, String scope) {
        return Asker.basic(master, who)
                .ask(
                        "POST",
                        "/moorage/v1/credentials",
                        JsonObject.of("principal", "edge", "scope", scope).encode());
    }

    private static String token(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body()).getString("token");
    }

    private static String renew(String credential, String session) {
        return token(Asker.bearer(master, credential).ask("PUT", SESSIONS + session, ""));
    }

    private static int status(String token, String method, String path) {
        return Asker.bearer(master, token).ask(method, path, "").statusCode();
    }

    /** Returns the operations with authentication that do not reject the token. */
    private static List<String> allowed(String token) {
        return master.master.operations().stream()
                .filter(operation -> operation.permission().scheme() != Permission.Scheme.NONE)
                .flatMap(operation -> (operation.method().equals(Operation.ANY_METHOD)
                                ? Stream.of("GET", "POST")
                                : Stream.of(operation.method()))
                        .map(method -> List.of(
                                method,
                                operation.path().replace("v1{rest*}", "v1").replaceAll("\\{[^}]+}", "x"))))
                .filter(request -> !Set.of(401, 403).contains(status(token, request.getFirst(), request.getLast())))
                .map(request -> String.join(" ", request).replace("/moorage/v1", ""))
                .toList();
    }

    @Test
    void shouldAllowOnlyTheRequestsOfTheScope() {
        var credential = token(create("ops", "ingress"));
        var ingress = renew(credential, "a");
        var monitoring = renew(token(create("ops", "monitoring")), "a");

        assertThat(allowed(credential))
                .containsExactly("PUT /credentials/sessions/x", "DELETE /credentials/sessions/x");
        assertThat(allowed(ingress))
                .filteredOn(request -> !request.startsWith("GET /acme/challenges"))
                .containsExactlyInAnyOrder(
                        "GET /masters",
                        "GET /discovery",
                        "GET /certificates",
                        "POST /certificates/key",
                        "PUT /rules/ingress");
        assertThat(allowed(monitoring))
                .contains("GET /metrics", "GET /agents/x/metrics", "GET /discovery/prometheus")
                .allMatch(request -> request.matches("GET (.*/metrics.*|/masters|/access|/discovery/prometheus)"));
        assertThat(status(ingress, "POST", "/board/things")).isEqualTo(403);
        assertThat(status(ingress, "GET", "/moorage/v1/acme/challenges/../../state"))
                .isEqualTo(403);
        assertThat(status(ingress, "PUT", SESSIONS + "b"))
                .as("a token cannot renew itself")
                .isEqualTo(401);
        assertThat(status(credential.replace("moorcred1", "moor1"), "GET", MASTERS))
                .isEqualTo(401);
    }

    @Test
    void shouldRejectOtherCreatorsScopesAndSessionNames() {
        assertThat(create("clerk", "ingress").body()).contains("Only an administrator");
        assertThat(create("ops", "write").body()).contains("'ingress' or 'monitoring'");
        assertThat(status(token(create("ops", "ingress")), "PUT", SESSIONS + "a.b"))
                .isEqualTo(400);
    }

    @Test
    void shouldRevokeOneSessionOrAllAcrossARestart() throws IOException {
        var credential = token(create("ops", "ingress"));
        var ended = renew(credential, "a");
        var other = renew(credential, "b");

        assertThat(status(credential, "DELETE", SESSIONS + "a")).isEqualTo(200);
        stop();
        start();

        assertThat(status(ended, "GET", MASTERS)).isEqualTo(401);
        assertThat(status(other, "GET", MASTERS)).isEqualTo(200);
        var ops = Asker.basic(master, "ops");
        assertThat(ops.ask("GET", "/moorage/v1/tokens", "").body())
                .contains("\"renewing\":\"ingress\"")
                .doesNotContain("session.");
        ops.ask("DELETE", "/moorage/v1/tokens/" + credential.split("\\.", -1)[1], "");
        assertThat(status(other, "GET", MASTERS)).isEqualTo(401);
        assertThat(status(credential, "PUT", SESSIONS + "b")).isEqualTo(401);
    }

    @Test
    void shouldRenewAnExpiredTokenWithoutStoringOrAuditingAnything() throws IOException {
        var credential = token(create("ops", "monitoring"));
        var first = renew(credential, "a");
        var tokens = new Tokens(ClusterSecret.read(data.resolve("secret")));
        var session = "session.%s.a".formatted(credential.split("\\.", -1)[1]);
        long audited = Files.size(data.resolve("audit.log"));

        var response = Asker.bearer(master, credential).ask("PUT", SESSIONS + "a", "");

        assertThat(response.headers().firstValue(Sequence.HEADER))
                .as("the position of a commit")
                .isEmpty();
        assertThat(data.resolve("audit.log")).hasSize(audited);
        assertThat(List.of(
                        first,
                        token(response),
                        tokens.renewed(session, Instant.now().plusSeconds(600))))
                .allMatch(token -> status(token, "GET", MASTERS) == 200);
        assertThat(status(tokens.renewed(session, Instant.now().minusSeconds(1)), "GET", MASTERS))
                .isEqualTo(401);
    }

    @Test
    void shouldDropTheOldestSessionsOfKilledProcesses() {
        var credential = token(create("ops", "ingress"));

        var tokens =
                IntStream.range(0, 17).mapToObj(i -> renew(credential, "s" + i)).toList();

        assertThat(tokens)
                .filteredOn(token -> status(token, "GET", MASTERS) == 401)
                .containsExactly(tokens.getFirst());
        assertThat(status(renew(credential, "s0"), "GET", MASTERS)).isEqualTo(200);
    }
}
