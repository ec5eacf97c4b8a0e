package io.moorage.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.cluster.CommandResult;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plays a Gitea, the jobs that check out and read its commits, and the parts of the native API that are not in the simulation. */
final class SimulatedGitServer {
    private static final String API = "https://git.example.org/api/v1/repos/shop/shop";

    /** Each status as "COMMIT CONTEXT STATE DESCRIPTION". */
    final List<String> statuses = new ArrayList<>();

    /** The requests that have changed secrets. */
    final Set<String> secretCalls = new HashSet<>();

    final Map<String, String> branches = new TreeMap<>();

    /** The requests that a list omits, as it can while others change. */
    final Set<Integer> unlisted = new HashSet<>();

    /** The status of every response, or 200. */
    int apiStatus = 200;

    /** The request that makes a response too long. */
    int oversized;

    int hooksAdded;
    String roleWithoutSecret = "";

    private final SimulatedCluster cluster;
    private final Map<Integer, ObjectNode> pulls = new TreeMap<>();
    private final Map<String, Map<String, List<String>>> files = new HashMap<>();
    private final Map<String, String> arguments = new HashMap<>();
    private List<String> lastStatus = List.of();

    SimulatedGitServer(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.onCommand((task, command) -> run(command.subList(2, command.size())));
        cluster.onApiCall(this::serve);
    }

    /** Returns a new commit, whose test and release have these definitions. */
    String commit(String test, String... parts) {
        var commit = digest("commit " + files.size()).substring(0, 40);
        files.put(commit, Map.of("ci.yaml", List.of(test), "deploy", List.of(parts)));
        return commit;
    }

    void pull(int number, String commit, boolean fork, String state) {
        var pull = JsonText.object()
                .put("number", number)
                .put("state", state)
                .put("updated_at", cluster.now().toString());
        pull.putObject("head")
                .put("sha", commit)
                .put("ref", "topic")
                .putObject("repo")
                .put("id", fork ? 2 : 1);
        pull.putObject("base").putObject("repo").put("id", 1);
        pulls.put(number, pull);
    }

    /** Returns the states and descriptions that a commit has had. */
    List<String> statusesOf(String commit) {
        return statuses.stream()
                .filter(status -> status.startsWith(commit) && !status.contains("/logs "))
                .map(status -> status.split(" ", 3)[2])
                .toList();
    }

    /** Ends the jobs that check out or read a commit. */
    void finishJobs() {
        for (RunningTask task : cluster.tasks()) {
            var text = task.info().command() + " " + task.info();
            if (text.contains("checkout, https:") || text.contains("--archive-of")) {
                if (arguments.putIfAbsent(task.id(), text) != null) {
                    cluster.exit(task, commitOf(task.id()).isPresent() ? 0 : 128);
                }
            }
        }
    }

    private Optional<String> commitOf(String task) {
        var text = arguments.getOrDefault(task, "");
        return files.keySet().stream()
                .filter(commit -> text.contains(commit) || text.contains(digest(commit)))
                .findFirst();
    }

    private CommandResult run(List<String> command) {
        if (command.getFirst().equals("branches")) {
            return new CommandResult(
                    0,
                    branches.entrySet().stream()
                            .map(branch -> branch.getValue() + "\trefs/heads/" + branch.getKey() + "\n")
                            .collect(Collectors.joining()));
        }
        if (apiStatus != 200) {
            return new CommandResult(0, apiStatus + "\n{}");
        }
        var body = switch (command.getFirst()) {
            case "get" -> get(command.get(2).substring(API.length()));
            case "status" -> addStatus(command);
            case "hook" -> JsonText.object().put("id", ++hooksAdded);
            default -> JsonText.object();
        };
        boolean cut = body.findValuesAsText("number").contains(Integer.toString(oversized));
        return new CommandResult(
                0, "200\n" + (cut ? "[{" + " ".repeat(IoCall.RunInChild.OUTPUT_BYTES_MAX - 6) : JsonText.print(body)));
    }

    private JsonNode get(String path) {
        if (path.startsWith("/pulls?")) {
            int page = Integer.parseInt(path.replaceFirst(".*page=", ""));
            long size = Long.parseLong(path.replaceFirst(".*limit=(\\d+).*", "$1"));
            return JsonText.array()
                    .addAll(pulls.values().stream()
                            .filter(pull -> pull.path("state").asText().equals("open")
                                    && !unlisted.contains(pull.path("number").asInt()))
                            .skip((page - 1) * size)
                            .limit(size)
                            .toList());
        }
        return path.startsWith("/pulls/")
                ? pulls.get(Integer.valueOf(path.substring("/pulls/".length())))
                : path.isEmpty() ? JsonText.object().put("id", 1) : JsonText.array();
    }

    /** Like the script, it skips a command that repeats the last. */
    private JsonNode addStatus(List<String> command) {
        var body = new SimulatedResponse(200, command.get(3)).json();
        if (!command.equals(lastStatus)) {
            statuses.add(String.join(
                    " ",
                    command.get(2).replaceFirst(".*/", ""),
                    body.path("context").asText(),
                    body.path("state").asText(),
                    body.path("description").asText()));
        }
        lastStatus = command;
        return body;
    }

    private Optional<Response> serve(Request request) {
        var path = request.path().substring(IoCall.CallApi.PATH.length());
        var role = request.query().getOrDefault("role", List.of("")).getFirst();
        var json = JsonText.object();
        if (path.startsWith("tasks/")) {
            return Optional.of(new Response(
                    200,
                    Map.of(),
                    Blob.utf8(read(
                            path.split("/", -1)[2], request.query().get("path").getFirst()))));
        } else if (path.equals("bundles/from-task")) {
            var task =
                    new SimulatedResponse(200, request.body().toUtf8()).json().path("taskId");
            json.put("id", "sha256:" + digest(commitOf(task.asText()).orElseThrow()));
        } else if (path.equals("secrets")) {
            json.putArray("secrets").addObject().put("name", "key");
            if (role.equals(roleWithoutSecret)) {
                json.putArray("waiting").addObject().put("name", "stripe").put("message", "it does not exist");
            }
        } else if (!request.method().equals("GET")) {
            secretCalls.add(request.method() + " " + path + " " + role);
        }
        return Optional.of(
                Answer.json(200, json.put("url", "https://moor.example.org").put("version", 1)));
    }

    private String read(String task, String file) {
        if (!file.equals("request.json")) {
            return file.equals("stdout") ? "A change\nAda\n" : "fatal: no such commit\n";
        }
        var parts = files.get(commitOf(task).orElseThrow())
                .get(arguments.get(task).contains("ci.yaml") ? "ci.yaml" : "deploy");
        return "{\"parts\": " + parts.toString().replace('\'', '"') + "}\n";
    }

    private static String digest(String text) {
        return BundleManifest.digest(text.getBytes(StandardCharsets.UTF_8));
    }
}
