package io.moorage.server.plugins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.agent.daemon.plugins.RequestSpool.Action;
import io.moorage.agent.daemon.plugins.RequestSpool.Request;
import io.moorage.api.AgentPluginStatus;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.protocol.api.PluginApi;
import io.moorage.protocol.api.WorkloadApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Installs, restarts and removes a plugin on the master, on this host's agents, or on both. */
public final class PluginChanges {
    private static final String REMEDY = "Check the plugins with 'moor plugin list'.";
    private static final int REGISTRATION_POLLS = 100;
    private static final Duration REGISTRATION_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Pattern FAILED_ACTION =
            Pattern.compile("^(?:Cannot (?:install|\\w+ plugin) '[^']*': )+([a-z]?)");

    private final Invocation invocation;
    private final Supplier<MasterClient> master;
    private final Optional<Path> data;
    private final boolean masterNamed;
    private final Consumer<String> print;

    /**
     * Creates the operations. Each prints its progress and returns its JSON output.
     *
     * @param masterNamed whether the operator named a master, which may belong to another cluster than the local agents
     */
    public PluginChanges(
            Invocation invocation,
            Supplier<MasterClient> master,
            Optional<Path> data,
            boolean masterNamed,
            Consumer<String> print) {
        this.invocation = invocation;
        this.master = master;
        this.data = data;
        this.masterNamed = masterNamed;
        this.print = print;
    }

    public ObjectNode install(String name, SettingChanges settings) throws InterruptedException {
        var found = InstallableZip.find(name, invocation);
        var failure = "Cannot install '%s'.".formatted(name);
        if (found.kinds().equals(Set.of(ExtensionKind.NODE_PROVIDER))) {
            return installProvider(found.zip(), settings, failure);
        }
        if (found.kinds().equals(Set.of(ExtensionKind.OBJECT_STORE))) {
            return installStore(found.zip(), settings, failure);
        }
        var agents = localAgents();
        boolean onAgents = found.forAgents() && !agents.directories().isEmpty();
        if (!onAgents && !found.forMaster()) {
            throw FailedException.refused(
                    failure,
                    "It is an agent plugin, and no running agent of this cluster was found in '%s'."
                            .formatted(agents.data()),
                    "Run this on each agent's host, as the agent's user, with its --data DIR. For a stopped agent, copy '%s' to DIR/agent-plugins/."
                            .formatted(found.zip().file()));
        }
        var output = Json.object();
        if (found.forMaster() && (!onAgents || OperatorZips.hasMaster(agents.data()))) {
            merge(output, installOnMaster(found.zip().file(), settings, failure));
        } else if (found.forMaster()) {
            print.accept("The zip also holds a scheduler. Install it on the master's host too.");
        }
        if (onAgents) {
            var request = new Request(Action.INSTALL, found.zip().id().value(), settings);
            var done = agents.send(request, Optional.of(found.zip().file()), failure);
            var plugin = done.firstEntry().getValue();
            if (plugin.provides().contains("resource ")) {
                awaitRegistration(plugin);
            }
            print.accept("%s %s is running on %s, SHA-256 %s."
                    .formatted(plugin.id(), plugin.version(), Words.count(done.size(), "agent"), plugin.sha256()));
            print.accept("It provides: %s.".formatted(plugin.provides()));
            printProblems(done);
            merge(output, json(done));
        } else if (found.forAgents()) {
            print.accept("The zip also holds agent extensions. Install it on each agent's host too.");
        }
        return output;
    }

    /** Waits until the master knows a new resource, because it rejects definitions that request an unknown one. */
    private void awaitRegistration(AgentPluginStatus plugin) throws InterruptedException {
        try {
            for (int attempt = 0; attempt < REGISTRATION_POLLS; attempt++) {
                var answer = master.get().get("/moorage/v1/lists/agent-plugins?limit=100");
                if (!answer.ok() || answer.json().findValuesAsText("sha256").contains(plugin.sha256())) {
                    return;
                }
                Thread.sleep(REGISTRATION_POLL_INTERVAL);
            }
        } catch (FailedException unreachable) {
            print.accept("The master will learn of the plugin's resources when the agent registers.");
        }
    }

    private ObjectNode installProvider(PluginZip zip, SettingChanges settings, String failure) {
        var id = zip.id().value();
        if (patch(settings).isPresent()) {
            throw FailedException.usage(
                    failure,
                    "A node provider has no stored settings.",
                    "Put them in the pool's definition, or start the masters with --set %s.KEY=VALUE.".formatted(id));
        }
        InstalledZips.providers(OperatorZips.of(master.get().address(), data, invocation))
                .install(zip);
        print.accept("Installed node provider %s %s, SHA-256 %s.".formatted(id, zip.version(), zip.sha256()));
        print.accept("It is loaded when a pool uses it. If there are masters on other hosts, install it there too.");
        return Json.object().put("id", id).put("version", zip.version()).put("sha256", zip.sha256());
    }

    /** Needs no running master, because a master cannot start without the store of its archive. */
    private ObjectNode installStore(PluginZip zip, SettingChanges settings, String failure) {
        var id = zip.id().value();
        if (patch(settings).isPresent()) {
            throw FailedException.usage(
                    failure,
                    "An object store has no stored settings.",
                    "Start the masters with --set %s.KEY=VALUE, or use their config file.".formatted(id));
        }
        var stores = InstalledZips.stores(
                otherCluster()
                        ? OperatorZips.of(master.get().address(), data, invocation)
                        : OperatorZips.in(localAgents().data()));
        stores.install(zip);
        print.accept("Installed object store %s %s in '%s', SHA-256 %s."
                .formatted(id, zip.version(), stores.directory(), zip.sha256()));
        print.accept(
                "It is loaded when the setting 'archive' names it. If there are masters on other hosts, install it there too.");
        return Json.object().put("id", id).put("version", zip.version()).put("sha256", zip.sha256());
    }

    private JsonNode installOnMaster(Path file, SettingChanges settings, String failure) {
        var client = master.get();
        var copied = OperatorZips.of(client.address(), data, invocation).copy(file);
        var request = ApiRequest.of(PluginApi.INSTALL_PLUGIN)
                .with(new PluginApi.InstallRequest(copied.name(), copied.sha256(), patch(settings)));
        var response = client.send(request);
        if (!response.ok() && !response.unavailable()) {
            copied.undo();
        }
        var plugin = request.read(checked(response, failure, REMEDY));
        print.accept("%s %s is running, SHA-256 %s.".formatted(plugin.id(), plugin.version(), plugin.sha256()));
        print.accept("Framework: '%s'. HTTP paths: %s."
                .formatted(plugin.framework(), plugin.paths().isEmpty() ? "none" : String.join(", ", plugin.paths())));
        printKinds(client, plugin.id());
        return response.json();
    }

    private void printKinds(MasterClient client, String id) {
        var kinds = Json.elements(
                        client.get(WorkloadApi.LIST_WORKLOAD_KINDS.url()).json().path("kinds"))
                .stream()
                .filter(kind -> kind.path("plugin").asText().equals(id))
                .map(kind -> kind.path("name").asText())
                .toList();
        if (!kinds.isEmpty()) {
            print.accept("Workload kinds: %s.".formatted(String.join(", ", kinds)));
        }
    }

    public ObjectNode remove(String id) throws InterruptedException {
        var failure = "Cannot remove plugin '%s'.".formatted(id);
        if (!otherCluster()
                && InstalledZips.providers(OperatorZips.in(localAgents().data()))
                        .remove(id)) {
            print.accept("Removed node provider '%s' from this host. Its machines keep running.".formatted(id));
            return Json.object().put("id", id);
        }
        if (!otherCluster()
                && InstalledZips.stores(OperatorZips.in(localAgents().data())).remove(id)) {
            print.accept("Removed object store '%s' from this host. A master uses it until it stops.".formatted(id));
            return Json.object().put("id", id);
        }
        var agents = localAgents().having(id);
        boolean onMaster = concernsMaster(agents, id);
        var done = agents.send(new Request(Action.REMOVE, id, SettingChanges.NONE), Optional.empty(), failure);
        var output = json(done);
        if (!done.isEmpty()) {
            print.accept("Removed plugin '%s' from %s. Running tasks are not affected."
                    .formatted(id, Words.count(done.size(), "agent")));
        }
        if (onMaster || done.isEmpty()) {
            merge(
                    output,
                    checked(master.get().send(ApiRequest.of(PluginApi.REMOVE_PLUGIN, id)), failure)
                            .json());
            print.accept("Removed plugin '%s'.".formatted(id));
        }
        return output;
    }

    public ObjectNode restart(String id, SettingChanges settings, Optional<Boolean> outOfProcess)
            throws InterruptedException {
        var failure = "Cannot restart plugin '%s'.".formatted(id);
        var agents = localAgents().having(id);
        boolean onMaster = concernsMaster(agents, id);
        if (!onMaster && outOfProcess.orElse(false)) {
            throw FailedException.refused(
                    failure, "Agent plugins always run in the agent's process.", "Omit --out-of-process.");
        }
        var done = agents.send(new Request(Action.RESTART, id, settings), Optional.empty(), failure);
        var output = json(done);
        if (!done.isEmpty()) {
            print.accept("Restarted %s on %s.".formatted(id, Words.count(done.size(), "agent")));
            printProblems(done);
        }
        if (onMaster || done.isEmpty()) {
            var request = ApiRequest.of(PluginApi.RESTART_PLUGIN, id)
                    .with(new PluginApi.RestartRequest(patch(settings), outOfProcess));
            var response = checked(master.get().send(request), failure);
            var plugin = request.read(response);
            print.accept("Restarted %s %s%s."
                    .formatted(id, plugin.version(), plugin.outOfProcess() ? " in " + plugin.place() : ""));
            merge(output, response.json());
        }
        return output;
    }

    /** A command aimed at another cluster must not change the agents of this host's {@code moor up}. */
    private LocalAgents localAgents() {
        var agents = LocalAgents.find(data, invocation);
        return otherCluster() ? new LocalAgents(agents.data(), List.of()) : agents;
    }

    private boolean otherCluster() {
        return data.isEmpty()
                && masterNamed
                && CurrentMaster.read(invocation)
                        .filter(up -> !up.address()
                                .authority()
                                .equals(master.get().address().authority()))
                        .isPresent();
    }

    /** Removing a plugin from one agent's host must not remove its scheduler from the whole cluster. */
    private static boolean concernsMaster(LocalAgents agents, String id) {
        return agents.directories().isEmpty() || OperatorZips.hasPlugin(agents.data(), id);
    }

    private static Answer checked(Answer response, String failure) {
        return checked(
                response,
                failure,
                response.notFound()
                        ? "For an agent plugin, run this on the agent's host, as its user, with its --data DIR."
                        : REMEDY);
    }

    /** The master's message starts with the failed action, which {@code failure} already names. */
    private static Answer checked(Answer response, String failure, String remedy) {
        try {
            return response.orFail(failure, remedy);
        } catch (FailedException e) {
            var cause = FAILED_ACTION
                    .matcher(e.why())
                    .replaceFirst(match -> match.group(1).toUpperCase(Locale.ROOT));
            throw new FailedException(e.exitCode(), e.what(), cause, e.remedy());
        }
    }

    private void printProblems(Map<Path, AgentPluginStatus> done) {
        done.values().stream()
                .map(AgentPluginStatus::reason)
                .filter(reason -> !reason.isEmpty())
                .distinct()
                .forEach(reason -> print.accept("Warning: " + reason));
    }

    /** Returns the changed settings, if there are any. */
    private static Optional<JsonNode> patch(SettingChanges settings) {
        var patch = Json.object();
        settings.unset().forEach(patch::putNull);
        settings.set().forEach(patch::put);
        return patch.isEmpty() ? Optional.empty() : Optional.of(patch);
    }

    private static ObjectNode json(Map<Path, AgentPluginStatus> done) {
        var output = Json.object();
        done.forEach((agent, plugin) -> output.put("id", plugin.id())
                .withArrayProperty("agents")
                .addObject()
                .put("data", agent.toString())
                .put("version", plugin.version())
                .put("sha256", plugin.sha256())
                .put("state", plugin.state())
                .put("reason", plugin.reason()));
        return output;
    }

    private static void merge(ObjectNode output, JsonNode fields) {
        fields.forEachEntry(output::set);
    }
}
