package io.moorage.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Operator;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks for a small operator on three masters. They are sent to a standby, unless a test says otherwise. */
@Tag("slow")
class WebhookTest {
    private static final String SECRET = "s3cret";
    private static final String PUSH = "{\"ref\": \"refs/heads/a+b & 100% ü\"}";
    private static final int BODY_BYTES_MAX = 25 << 20;
    private static final Map<String, Integer> SYNCS = new ConcurrentHashMap<>();

    @TempDir
    private static Path data;

    private static SeveralMasters masters;
    private static RunningMaster leader;
    private static RunningMaster standby;

    /** An empty definition. */
    public record Mirror() {}

    /** The number of syncs. */
    public record Status(int syncs) {}

    private static final class Mirrors extends Operator<Mirror, Status> {
        Mirrors() {
            super("mirror", Mirror.class, new Status(0));
        }

        @Override
        protected List<Action> actions() {
            return List.of(action("sync", "Look now."));
        }

        @Override
        protected Status reconcile(Mirror mirror, Status status, Context context) {
            SYNCS.put(context.id(), status.syncs());
            if (context.requested("sync").isEmpty()) {
                return status;
            }
            context.report("sync", Action.Result.done("Looked."));
            return new Status(status.syncs() + 1);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        masters = new SeveralMasters(data, place -> Map.of("mirror", new Mirrors()), config -> config);
        leader = masters.at(masters.leader());
        standby = masters.at(masters.standbys().getFirst());
        Await.eventually(
                "the standby knows the leader",
                () -> standby.get("/moorage/v1/workloads/mirror").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        masters.close();
    }

    @Test
    void shouldAcceptTheProofsOfGitHubGiteaAndGitLab() {
        var form = "payload=" + URLEncoder.encode(PUSH, UTF_8);
        var formType = "application/x-www-form-urlencoded";
        var standard = "v1,old v1," + Base64.getEncoder().encodeToString(hmac("key", "id.17." + PUSH));
        create("standard", "shop", "whsec_" + Base64.getEncoder().encodeToString("key".getBytes(UTF_8)));
        Stream.of("shop/github", "github-form", "ping", "gitea", "gitea-form", "gitlab")
                .forEach(id -> create(id, "shop", SECRET + "\\n"));
        create("default-role", "*", SECRET);

        Map.of(
                        "shop/github", signed(standby, "shop/github", SECRET, PUSH),
                        "default-role", signed(leader, "default-role", SECRET, PUSH),
                        "github-form",
                                signed(standby, "github-form", SECRET, form).header("Content-Type", formType),
                        "ping", signed(standby, "ping", SECRET, "").header("X-GitHub-Event", "ping"),
                        "gitea", hook(standby, "gitea", PUSH).header("X-Gitea-Signature", hex(SECRET, PUSH)),
                        "gitea-form",
                                hook(standby, "gitea-form", form)
                                        .header("Content-Type", formType)
                                        .header("X-Hub-Signature-256", "sha256=" + hex(SECRET, PUSH))
                                        .header("X-Gitea-Signature", hex(SECRET, PUSH)),
                        "gitlab", hook(standby, "gitlab", PUSH).header("X-Gitlab-Token", SECRET),
                        "standard",
                                hook(standby, "standard", PUSH)
                                        .headers("webhook-id", "id", "webhook-timestamp", "17")
                                        .header("webhook-signature", standard))
                .forEach((id, request) -> {
                    var response = standby.send(request);
                    assertThat(response.statusCode()).as(id + response.body()).isEqualTo(202);
                    awaitSyncs(id, 1);
                });
    }

    @Test
    void shouldRejectEveryBadWebhookAlikeAndWriteNothing() {
        create("guarded", "shop", SECRET);
        create("empty", "shop", "\\n");
        create("no-secret", "shop", SECRET);
        leader.send(HttpRequest.newBuilder(leader.uri("/moorage/v1/secrets/webhook/mirror/no-secret?role=shop"))
                .DELETE());
        setSecret("no-workload", "shop", SECRET);
        setSecret("guarded", "other", "of-another-team");
        create("in-environment", "shop/staging", "own");
        setSecret("in-environment", "shop", "of-the-parent-role");

        var responses = Stream.of(
                        hook(standby, "guarded", PUSH),
                        signed(standby, "guarded", "wrong", PUSH),
                        signed(standby, "guarded", SECRET, PUSH).POST(BodyPublishers.ofString(PUSH + " ")),
                        hook(standby, "guarded", PUSH).header("X-Gitea-Signature", "not hex"),
                        hook(standby, "guarded", PUSH).header("X-Gitlab-Token", SECRET + "x"),
                        hook(standby, "guarded", PUSH).header("webhook-signature", "v1,"),
                        hook(standby, "empty", PUSH).header("X-Gitlab-Token", ""),
                        signed(standby, "empty", "\0", PUSH),
                        signed(standby, "unknown", "\0", PUSH),
                        signed(standby, "", SECRET, PUSH),
                        signed(standby, "%20%00", SECRET, PUSH),
                        signed(standby, "no-secret", SECRET, PUSH),
                        signed(standby, "no-workload", SECRET, PUSH),
                        signed(standby, "guarded", "of-another-team", PUSH),
                        signed(standby, "in-environment", "of-the-parent-role", PUSH))
                .map(standby::send)
                .toList();

        assertThat(responses).extracting(HttpResponse::statusCode).containsOnly(403);
        assertThat(responses.stream().map(HttpResponse::body).distinct())
                .singleElement()
                .asString()
                .contains("signature is missing or wrong");
        for (var id : List.of("guarded", "empty", "no-secret", "in-environment")) {
            assertThat(leader.json("/moorage/v1/workloads/mirror/" + id + "?view=actions")
                            .getJsonArray("runs"))
                    .isEmpty();
        }
    }

    @Test
    void shouldNotLetLaterSecretsOfOtherRolesDisplaceTheWorkloadsOwn() {
        create("contested", "shop", SECRET);
        for (int i = 0; i < 8; i++) {
            setSecret("contested", "rival" + i, "other");
        }

        assertThat(standby.send(signed(standby, "contested", SECRET, PUSH)).statusCode())
                .isEqualTo(202);
    }

    @Test
    void shouldAcceptTheLargestBodyAndRejectALargerOneBeforeItEnds() throws IOException {
        create("large", "shop", SECRET);
        var largest = "x".repeat(BODY_BYTES_MAX);

        assertThat(standby.send(signed(standby, "large", SECRET, largest)).statusCode())
                .isEqualTo(202);

        var chunked = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[BODY_BYTES_MAX + 1]));
        assertThat(leader.send(signed(leader, "large", SECRET, "").POST(chunked))
                        .statusCode())
                .isEqualTo(413);
        for (var master : List.of(leader, standby)) {
            assertThat(statusOfUnfinished(master, "X-Gitlab-Token: " + SECRET, BODY_BYTES_MAX + 1))
                    .contains(" 413 ");
            assertThat(statusOfUnfinished(master, "X-Unsigned: true", BODY_BYTES_MAX))
                    .contains(" 403 ");
        }
    }

    @Test
    void shouldCoalesceAFloodAndStillLookAfterTheLastWebhook() {
        create("busy", "shop", SECRET);

        var flood = Stream.generate(() -> RunningMaster.HTTP.sendAsync(
                        signed(leader, "busy", SECRET, PUSH).build(), HttpResponse.BodyHandlers.ofString()))
                .limit(100)
                .toList();

        assertThat(flood.stream().map(CompletableFuture::join))
                .extracting(HttpResponse::statusCode)
                .containsOnly(202);
        int runs = leader.json("/moorage/v1/workloads/mirror/busy?view=actions")
                .getJsonArray("runs")
                .getJsonObject(0)
                .getInteger("run");
        assertThat(runs).isLessThan(50);
        awaitSyncs("busy", runs);
        leader.send(signed(leader, "busy", SECRET, PUSH));
        awaitSyncs("busy", runs + 1);
    }

    @Test
    void shouldReportThePublicUrlOnceItIsSet() {
        assertThat(standby.json("/moorage/v1/public-url").isEmpty()).isTrue();

        var changed = Asker.nobody(leader)
                .ask("POST", "/moorage/v1/settings", "{\"set\":{\"public-url\":\"https://moor.example.org/\"}}");

        assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);
        assertThat(standby.json("/moorage/v1/public-url").getString("url")).isEqualTo("https://moor.example.org");
    }

    private static void create(String id, String role, String secret) {
        var definition = "{\"moorage\":1,\"kind\":\"mirror\",\"id\":\"%s\",\"role\":\"%s\"}".formatted(id, role);
        var response = Asker.nobody(leader).ask("PUT", "/moorage/v1/workloads/mirror", definition);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        setSecret(id, role, secret);
    }

    private static void setSecret(String id, String role, String value) {
        var path = "/moorage/v1/secrets/webhook/mirror/%s?role=%s".formatted(id, role);
        var response = Asker.nobody(leader).ask("PUT", path, "{\"value\":\"%s\"}".formatted(value));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static void awaitSyncs(String id, int count) {
        Await.eventually("'%s' has had %d syncs".formatted(id, count), () -> SYNCS.getOrDefault(id, 0) == count);
    }

    /** Sends only the first byte of the body, and returns the status line. */
    private static String statusOfUnfinished(RunningMaster master, String header, int length) throws IOException {
        try (var socket = new Socket(master.uri("/").getHost(), master.port())) {
            socket.getOutputStream()
                    .write(String.join(
                                    "\r\n",
                                    "POST /moorage/v1/hooks/mirror/large HTTP/1.1",
                                    "Host: localhost",
                                    header,
                                    "Content-Length: " + length,
                                    "",
                                    "{")
                            .getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    private static HttpRequest.Builder signed(RunningMaster master, String id, String secret, String body) {
        return hook(master, id, body).header("X-Hub-Signature-256", "sha256=" + hex(secret, body));
    }

    private static HttpRequest.Builder hook(RunningMaster master, String id, String body) {
        return HttpRequest.newBuilder(master.uri("/moorage/v1/hooks/mirror/" + id))
                .POST(BodyPublishers.ofString(body));
    }

    private static String hex(String secret, String body) {
        return HexFormat.of().formatHex(hmac(secret, body));
    }

    private static byte[] hmac(String secret, String body) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            return mac.doFinal(body.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
