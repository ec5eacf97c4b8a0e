package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A real Gitea with HTTPS and SSH, and the users {@link #OWNER} and {@link #STRANGER}. Its tests need the tag {@code gitea}. */
final class Gitea implements AutoCloseable {
    static final String OWNER = "shop";
    static final String STRANGER = "stranger";

    private static final Path PROGRAM = AuthorShell.ROOT.resolve(".build/gitea/bin/gitea");
    private static final Path SCRIPT = AuthorShell.ROOT.resolve(
            "distribution/benchmarks/src/main/resources/io/moorage/benchmarks/cluster/gitea.sh");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TestHost host;
    private final int httpsPort;
    private final int sshPort;
    private final MoorProcess server;

    /** A commit status. */
    record Status(String context, String state, String description, String url) {}

    /**
     * Starts it in the shell's home, at the shell's address.
     *
     * @param webhookHosts the network to which it may send webhooks
     * @param authority the PEM certificate that its webhooks trust
     */
    Gitea(TestHost shell, int httpsPort, int sshPort, String webhookHosts, String authority) throws IOException {
        this.httpsPort = httpsPort;
        this.sshPort = sshPort;
        var certificate = shell.home().resolve("cert.pem").toString();
        host = shell.with("CURL_CA_BUNDLE", certificate).with("GIT_SSL_CAINFO", certificate);
        Files.writeString(host.home().resolve("trusted.pem"), authority);
        server = host.start(
                "gitea",
                "bash %s %s %s %d %d %s %s %s"
                        .formatted(SCRIPT, PROGRAM, host.address(), httpsPort, sshPort, webhookHosts, OWNER, STRANGER));
        try {
            host.await("curl -sS %s/api/v1/version || { tail gitea.log; false; }".formatted(url()), "{\"version\"");
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    String url() {
        return "https://%s:%d".formatted(host.address(), httpsPort);
    }

    String sshUrl() {
        return "ssh://git@%s:%d".formatted(host.address(), sshPort);
    }

    Path certificate() {
        return host.home().resolve("cert.pem");
    }

    String knownHosts() {
        return "[%s]:%d %s"
                .formatted(
                        host.address(), sshPort, host.output("cat host_key.pub").strip());
    }

    String token(String user) {
        return host.output("cat %s.token".formatted(user)).strip();
    }

    /** Creates an empty private repository of the owner, and returns a clone. */
    GitClone create(String name) throws IOException {
        call(OWNER, "POST", "user/repos", Map.of("name", name, "private", true, "default_branch", "main"));
        return cloneOf(OWNER, name);
    }

    /** Lets the stranger read the owner's repository, and returns a clone of the stranger's fork. */
    GitClone fork(String name) throws IOException {
        call(OWNER, "PUT", repository(name) + "/collaborators/" + STRANGER, Map.of("permission", "read"));
        call(STRANGER, "POST", repository(name) + "/forks", Map.of());
        return cloneOf(STRANGER, name);
    }

    /** Requests that a branch of the user's repository be merged into the owner's {@code main}, and returns the number. */
    int openPull(String user, String name, String branch, String title) throws IOException {
        var head = user.equals(OWNER) ? branch : user + ":" + branch;
        return call(user, "POST", repository(name) + "/pulls", Map.of("head", head, "base", "main", "title", title))
                .path("number")
                .asInt();
    }

    void closePull(String name, int number) throws IOException {
        call(OWNER, "PATCH", repository(name) + "/pulls/" + number, Map.of("state", "closed"));
    }

    /** Returns every status that was posted for a commit, oldest first. */
    List<Status> statuses(String name, String commit) throws IOException {
        return call(OWNER, "GET", repository(name) + "/statuses/" + commit + "?limit=50", Map.of())
                .valueStream()
                .sorted(Comparator.comparingLong(json -> json.path("id").asLong()))
                .map(json -> new Status(
                        json.path("context").asText(),
                        json.path("status").asText(),
                        json.path("description").asText(),
                        json.path("target_url").asText()))
                .toList();
    }

    /** Sends a request that must succeed to a path below {@code /api/v1}. */
    JsonNode call(String user, String method, String path, Map<String, ?> body) throws IOException {
        return JSON.readTree(host.with("BODY", JSON.writeValueAsString(body))
                .output(
                        "curl -sS --fail-with-body -X %s -H \"Authorization: token $(<%s.token)\" --json \"$BODY\" '%s/api/v1/%s'"
                                .formatted(method, user, url(), path)));
    }

    static String repository(String name) {
        return "repos/" + OWNER + "/" + name;
    }

    private GitClone cloneOf(String user, String name) {
        var remote = url().replace("//", "//%s:%s@".formatted(user, token(user))) + "/%s/%s.git".formatted(user, name);
        return new GitClone(host, remote, host.home().resolve("clones/" + user + "-" + name));
    }

    @Override
    public void close() {
        server.killHard();
    }
}
