package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.host.HostedPlugin;
import io.moorage.cli.plugin.OperatorZips;
import io.moorage.cli.text.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "plugin",
        description = "Manage the plugins of a running master.",
        footer = {
            "",
            "list                    list plugins with their version, state, location and failure reason",
            "install FILE            copy a zip to DATA/plugins on the master's host and start it; replaces",
            "                        a plugin with the same ID, whose tasks keep running",
            "remove ID               stop a plugin, remove its framework, kill its tasks and delete its zip",
            "restart ID              reload a plugin; its tasks keep running. Use --out-of-process or",
            "                        --in-process to change where it runs",
            "host FILE               run a plugin zip in this process, in the foreground, connected to a master"
        })
final class PluginVerb extends AskingVerb {
    private static final String ROOT = "/moorage/v1/plugins";
    private static final int SHORT = 8;

    enum Action {
        list,
        install,
        remove,
        restart,
        host
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE|ID", description = "plugin zip or plugin ID")
    private Optional<String> what = Optional.empty();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "for install: the master's data directory (default: that of the most recent 'moor up')")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--out-of-process",
            description = "for restart: run the plugin in a separate process started by the master")
    private boolean outOfProcess;

    @Option(names = "--in-process", description = "for restart: run the plugin in the master's process")
    private boolean inProcess;

    @Option(
            names = "--trust",
            description = "for host: allow restricted methods such as System.exit, exec and loadLibrary")
    private boolean trusted;

    PluginVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() throws InterruptedException {
        return switch (action) {
            case list -> list();
            case install -> install(Path.of(what("install", "FILE")));
            case remove -> remove(what("remove", "ID"));
            case restart -> restart(what("restart", "ID"));
            case host -> host(Path.of(what("host", "FILE")));
        };
    }

    private String what(String verb, String label) {
        return what.orElseThrow(() -> FailedException.usage(
                "Invalid arguments for 'moor plugin %s'.".formatted(verb),
                "Expected %s.".formatted(label.equals("FILE") ? "a zip file" : "a plugin ID"),
                "moor plugin %s %s".formatted(verb, label)));
    }

    private ExitCode list() {
        Answer answer =
                master().get(ROOT).orFail("Cannot list the plugins.", "Run 'moor doctor' to diagnose the problem.");
        answer(answer.json());
        List<JsonNode> plugins = Json.elements(
                answer.json().isArray() ? answer.json() : answer.json().path("plugins"));
        if (plugins.isEmpty()) {
            say("No plugins are installed. Install one with 'moor plugin install FILE'.");
            return ExitCode.OK;
        }
        var table = new Table("PLUGIN", "VERSION", "STATE", "RUNS IN", "SHA-256", "FRAMEWORK", "ERRORS", "REASON");
        for (JsonNode plugin : plugins) {
            var sum = plugin.path("sha256").asText("");
            table.row(
                    name(plugin),
                    plugin.path("version").asText(),
                    plugin.path("state").asText().toLowerCase(Locale.ROOT),
                    plugin.path("place").asText("master"),
                    sum.substring(0, Math.min(SHORT, sum.length())),
                    plugin.path("framework").asText(""),
                    plugin.path("errors").asText("0"),
                    plugin.path("reason").asText(""));
        }
        say((Object) table);
        listStops(plugins);
        return ExitCode.OK;
    }

    private void listStops(List<JsonNode> plugins) {
        if (plugins.stream().allMatch(plugin -> plugin.path("stops").isEmpty())) {
            return;
        }
        var table = new Table("STOPPED AT", "PLUGIN", "REASON");
        for (JsonNode plugin : plugins) {
            for (JsonNode stop : plugin.path("stops")) {
                table.row(
                        stop.path("at").asText(),
                        name(plugin),
                        stop.path("reason").asText());
            }
        }
        say("");
        say((Object) table);
    }

    /** A zip that cannot be read has no id, and is known by its file. */
    static String name(JsonNode plugin) {
        var id = plugin.path("id").asText();
        return id.isEmpty()
                ? String.valueOf(Path.of(plugin.path("source").asText()).getFileName())
                : id;
    }

    private ExitCode install(Path file) {
        MasterClient master = master();
        var copied = OperatorZips.of(master.address(), data, surroundings()).copy(file);
        var body = Json.object().put("file", copied.name()).put("sha256", copied.sha256());
        Answer answer = master.post(ROOT, Optional.of(body));
        if (!answer.ok() && !answer.unavailable()) {
            copied.undo();
        }
        answer.orFail("Cannot install '%s'.".formatted(file), "Check the plugins with 'moor plugin list'.");
        answer(answer.json());
        var plugin = answer.json();
        say("%s %s is running, SHA-256 %s."
                .formatted(
                        plugin.path("id").asText(),
                        plugin.path("version").asText(),
                        plugin.path("sha256").asText()));
        say("Framework: '%s'. HTTP paths: %s."
                .formatted(
                        plugin.path("framework").asText(),
                        plugin.path("paths").isEmpty()
                                ? "none"
                                : Json.elements(plugin.path("paths")).stream()
                                        .map(JsonNode::asText)
                                        .collect(Collectors.joining(", "))));
        return ExitCode.OK;
    }

    private ExitCode remove(String id) {
        Answer answer = master().delete(ROOT + MasterClient.path(id))
                .orFail("Cannot remove plugin '%s'.".formatted(id), "Check the plugins with 'moor plugin list'.");
        answer(answer.json());
        say("Removed plugin '%s'.".formatted(id));
        return ExitCode.OK;
    }

    private ExitCode restart(String id) {
        var body = Json.object();
        if (outOfProcess && inProcess) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor plugin restart'.",
                    "--out-of-process and --in-process are mutually exclusive.",
                    "Pass one of them, or neither to keep the current mode.");
        }
        if (outOfProcess || inProcess) {
            body.put("out_of_process", outOfProcess);
        }
        Answer answer = master().post(ROOT + MasterClient.path(id) + "/restart", Optional.of(body))
                .orFail("Cannot restart plugin '%s'.".formatted(id), "Check the plugins with 'moor plugin list'.");
        answer(answer.json());
        boolean outside = answer.json().path("out_of_process").asBoolean();
        say("Restarted %s %s%s."
                .formatted(
                        id,
                        answer.json().path("version").asText(),
                        outside ? " in " + answer.json().path("place").asText() : ""));
        return ExitCode.OK;
    }

    private ExitCode host(Path file) throws InterruptedException {
        HostedPlugin.serve(surroundings(), file, master().address(), trusted, this::sayAndTell);
        return ExitCode.OK;
    }

    private void sayAndTell(String line) {
        answerLine(Json.object().put("message", line));
        say(line);
    }
}
