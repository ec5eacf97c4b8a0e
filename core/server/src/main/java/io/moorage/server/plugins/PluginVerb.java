package io.moorage.server.plugins;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.hosting.SettingChanges;
import io.moorage.protocol.api.PluginApi;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "plugin",
        description = "Manage the plugins of masters and agents, or create one.",
        footer = {
            "",
            "list                    list the plugins of the master and of each agent, with version and health",
            "install FILE|NAME       install a zip, or a shipped plugin such as gpu, on this host's master or",
            "                        agents; replaces a plugin with the same ID, and tasks keep running",
            "remove ID               delete a plugin; for a scheduler, also remove its framework and kill its tasks",
            "restart ID              reload a plugin; its tasks keep running. Use --set to change its settings,",
            "                        and --out-of-process or --in-process to move a bundled scheduler",
            "host FILE               run a plugin zip or an operator's program in the foreground, connected to a master",
            "new KIND DIR            create a Maven project; KIND is operator, scheduler, isolator, runtime,",
            "                        resource-type, node-provider, allocator, estimator, qos-controller or store"
        })
public final class PluginVerb extends AskingVerb {
    enum Action {
        LIST,
        INSTALL,
        REMOVE,
        RESTART,
        HOST,
        NEW;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE|ID|KIND",
            description = "plugin zip, plugin ID or kind of plugin")
    private Optional<String> what = Optional.empty();

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "DIR",
            description = "for new: the project directory, whose name becomes the plugin ID")
    private Optional<Path> project = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "for install, restart and host: a plugin setting; may be repeated")
    private Map<String, String> set = new TreeMap<>();

    @Option(
            names = "--unset",
            paramLabel = "KEY",
            description = "for install and restart: delete a stored setting; may be repeated")
    private Set<String> unset = new TreeSet<>();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "data directory of the master or agent (default: that of the most recent 'moor up')")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--out-of-process",
            description = "for restart: run a bundled plugin in its own process, like an installed one")
    private boolean outOfProcess;

    @Option(names = "--in-process", description = "for restart: run a bundled plugin in the master's process again")
    private boolean inProcess;

    @Option(
            names = "--trust",
            description = "for host: allow restricted methods such as System.exit, exec and loadLibrary")
    private boolean trusted;

    public PluginVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        checkArguments();
        boolean masterNamed = !sameMaster().isEmpty() || MasterSearch.overridesUp(invocation());
        var changes = new PluginChanges(invocation(), this::master, data, masterNamed, this::say);
        var settings = new SettingChanges(set, unset);
        switch (action) {
            case LIST -> list();
            case INSTALL ->
                answer(changes.install(what("a zip file or the name of a shipped plugin", "FILE"), settings));
            case REMOVE -> answer(changes.remove(what("a plugin ID", "ID")));
            case RESTART ->
                answer(changes.restart(
                        what("a plugin ID", "ID"),
                        settings,
                        outOfProcess || inProcess ? Optional.of(outOfProcess) : Optional.empty()));
            case HOST ->
                HostedPlugin.serve(
                        invocation(),
                        Path.of(what("a zip or a program", "FILE")),
                        master(),
                        trusted,
                        set,
                        this::sayAndTell);
            case NEW -> create();
        }
        return ExitCode.OK;
    }

    private void checkArguments() {
        if (outOfProcess && inProcess) {
            throw invalid(
                    "--out-of-process and --in-process are mutually exclusive.",
                    "Pass one of them, or neither to keep the current mode.");
        }
        if (project.isPresent() && action != Action.NEW) {
            throw invalid(
                    "Unexpected argument '%s'.".formatted(project.get()),
                    "Name one plugin at a time, and put --set before each setting.");
        }
        boolean stores = action == Action.INSTALL || action == Action.RESTART;
        if (!stores && (!unset.isEmpty() || (!set.isEmpty() && action != Action.HOST))) {
            throw invalid("This action does not change stored settings.", "moor plugin restart ID --set KEY=VALUE");
        }
    }

    private String what(String expected, String label) {
        return what.orElseThrow(
                () -> invalid("Expected %s.".formatted(expected), "moor plugin %s %s".formatted(action, label)));
    }

    private FailedException invalid(String why, String remedy) {
        return FailedException.usage("Invalid arguments for 'moor plugin %s'.".formatted(action), why, remedy);
    }

    private void list() {
        var plugins = call(
                ApiRequest.of(PluginApi.LIST_PLUGINS),
                "Cannot list the plugins.",
                "Run 'moor doctor' to diagnose the problem.");
        var tables = PluginTables.of(plugins);
        if (tables.isEmpty()) {
            say("No plugins are installed. Install one with 'moor plugin install FILE'.");
        } else {
            say((Object) tables.stream().map(Table::toString).collect(Collectors.joining("\n")));
        }
    }

    private void create() {
        var kind = what.filter(PluginProject.KINDS::contains);
        if (kind.isEmpty() || project.isEmpty()) {
            throw invalid(
                    "Expected a kind of plugin and a directory.",
                    "moor plugin new %s DIR".formatted(String.join("|", PluginProject.KINDS)));
        }
        var created = new PluginProject(kind.get(), project.get());
        created.write();
        answer(Json.object()
                .put("id", created.id())
                .put("directory", project.get().toAbsolutePath().toString()));
        say("Created %s plugin '%s' in '%s'. Run these commands there:"
                .formatted(kind.get(), created.id(), project.get()));
        created.nextSteps().forEach(step -> say("  " + step));
    }

    private void sayAndTell(String line) {
        answerLine(Json.object().put("message", line));
        say(line);
    }
}
