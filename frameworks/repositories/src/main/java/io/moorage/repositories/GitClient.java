package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.IoCall;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends requests to the git server from the repository's own task. A method returns nothing until a later call has its result. */
record GitClient(Repository repository, Context context, ChildInstance task) {
    private static final int CUT_BYTES = IoCall.RunInChild.OUTPUT_BYTES_MAX - 16;
    private static final List<Map.Entry<String, String>> ADVICE = List.of(
            Map.entry("Host key verification failed", "Put the output of 'ssh-keyscan' in 'knownHosts'."),
            Map.entry("Permission denied (", "Check 'sshKey'."),
            Map.entry("could not read Username", "Set 'token'."),
            Map.entry("Authentication failed", "Check 'token'."),
            Map.entry("not found", "Check 'url', and the token's rights."),
            Map.entry("Could not resolve", "Check 'url'."),
            Map.entry("certificate", "For a private authority, set 'ca'."));

    /**
     * A response of the server's API.
     *
     * @param status 0 if there is none
     * @param cut whether it has succeeded, but is too long to read
     */
    record Response(int status, JsonNode body, boolean cut, String cause) {
        boolean ok() {
            return status / 100 == 2;
        }

        boolean temporary() {
            return status == 0 || status == 408 || status == 409 || status == 429 || status >= 500;
        }
    }

    /** The output has a commit and a reference on each line. */
    Optional<Outcome> listBranches(long round) {
        // Without a pattern, git would list all branches.
        var names = Stream.concat(
                Stream.of("HEAD"), repository.branches().keySet().stream().sorted());
        return run(
                "branches",
                Stream.concat(Stream.of(Long.toString(round), repository.url()), names.map("refs/heads/"::concat))
                        .toList());
    }

    Optional<Response> get(long round, String url) {
        return request("get", Long.toString(round), url);
    }

    Optional<Response> delete(String url) {
        return request("delete", url);
    }

    Optional<Response> send(Forge forge, CommitStatus status) {
        return request(
                "status",
                Long.toString(status.run()),
                forge.statusUrl(status.commit()),
                JsonText.print(forge.statusBody(status)));
    }

    Optional<Response> addHook(Forge forge, String address) {
        var body = forge.hookBody(address);
        return request("hook", forge.hooksUrl(), body.getFirst(), body.getLast());
    }

    private Optional<Response> request(String verb, String... arguments) {
        return run(verb, List.of(arguments)).map(outcome -> {
            var parts = outcome.output().split("\n", 2);
            if (!outcome.succeeded() || parts.length < 2 || !parts[0].matches("\\d{3}")) {
                return new Response(0, JsonText.object(), false, cause(outcome));
            }
            var body = json(parts[1]);
            var message =
                    body.path("message").isTextual() ? body.path("message").asText() : "";
            return new Response(
                    Integer.parseInt(parts[0]),
                    body,
                    parts[0].equals("200")
                            && body.isEmpty()
                            && parts[1].getBytes(StandardCharsets.UTF_8).length > CUT_BYTES,
                    Sentences.line("The server responded with status %s. %s".formatted(parts[0], message), 300));
        });
    }

    private Optional<Outcome> run(String verb, List<String> arguments) {
        return context.run(task, GitTasks.command(verb, arguments).toArray(String[]::new));
    }

    /** Returns an empty object for anything but JSON. */
    static JsonNode json(String text) {
        return JsonText.parse(text) instanceof Parsed.Document(var json) ? json : JsonText.object();
    }

    static String cause(Outcome outcome) {
        return cause(outcome.error());
    }

    /** Returns the end of a program's errors, with the field that can fix them. */
    static String cause(String errors) {
        var advice = ADVICE.stream()
                .filter(entry -> errors.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
        // These lines follow every failure of SSH.
        var own = errors.replaceAll("(?s)fatal: Could not read from remote repository\\..*?exists\\.", "")
                .replaceAll("(?s)More details here: https://curl.*", "");
        return (Sentences.lastLines(own) + " " + advice).strip();
    }
}
