package io.moorage.master.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.ResourceOperation;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.status.PluginListing;
import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the bindings of the schedulers, and tells them about volumes that were destroyed by an operator or that their
 * state lacks. It works on the leader only, and is thread-safe.
 */
public final class VolumeIndex {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeIndex.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    private final Vertx vertx;
    /** Its own threads, because they wait for plugins. */
    private final WorkerExecutor workers;

    private final MasterLoop loop;
    private final PluginHost plugins;
    private final BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send;
    private final AtomicBoolean checking = new AtomicBoolean();
    private volatile List<Object> lastChecked = List.of();

    /** Creates the index. The futures that {@code send} returns must time out. */
    public VolumeIndex(
            Vertx vertx,
            MasterLoop loop,
            PluginHost plugins,
            BiFunction<PluginHost.Answerer, Request, CompletableFuture<Response>> send) {
        this.vertx = vertx;
        workers = vertx.createSharedWorkerExecutor("moorage-volumes", 2);
        this.loop = loop;
        this.plugins = plugins;
        this.send = send;
    }

    /** Starts to check for changes, until Vert.x is closed. */
    public void start() {
        vertx.setPeriodic(CHECK_EVERY.toMillis(), timer -> {
            if (loop.published().leads() && checking.compareAndSet(false, true)) {
                workers.executeBlocking(this::check, false)
                        .onFailure(error -> LOG.debug("Cannot check the volumes; will retry.", error))
                        .onComplete(done -> checking.set(false));
            }
        });
    }

    public Future<VolumeSurvey> survey() {
        return workers.executeBlocking(() -> read(false), false);
    }

    /** Brings the schedulers up to date first, so that every volume that they can manage has a binding. */
    public Future<VolumeSurvey> updatedSurvey() {
        return workers.executeBlocking(
                () -> {
                    var survey = read(false);
                    return update(survey, false, List.of()) ? read(false) : survey;
                },
                false);
    }

    /**
     * Lets the schedulers of a restored cluster reattach the volumes that are newer than the backup.
     *
     * @return the plugins that should have responded but did not
     */
    public Future<List<PluginId>> reattach(List<WorkloadRow> workloads) {
        return workers.executeBlocking(
                () -> {
                    var survey = read(true);
                    var awaited = survey.unavailable().stream()
                            .filter(id -> plugins.list().stream()
                                    .anyMatch(plugin -> plugin.id().equals(id.value())
                                            && plugin.state() != PluginState.FAILED
                                            && plugin.state() != PluginState.ENDED))
                            .toList();
                    if (awaited.isEmpty()) {
                        update(survey, true, workloads);
                    }
                    return awaited;
                },
                false);
    }

    /** Sends {@code restore} or {@code destroy} to a plugin on behalf of a caller. */
    public Future<Response> change(PluginId plugin, String action, JsonNode body, Requester caller) {
        return workers.executeBlocking(() -> ask(plugin, action, body, caller), false);
    }

    private boolean check() {
        var published = loop.published();
        var state = published.state();
        if (state.decided().held()) {
            return false;
        }
        releaseAbandoned(state);
        var ids = AgentVolume.all(state).stream().map(AgentVolume::id).collect(Collectors.toSet());
        var inputs = List.of(
                ids,
                published.epoch(),
                VolumeSurvey.complete(state),
                plugins.listings().stream().map(PluginListing::frameworkId).collect(Collectors.toSet()));
        if (!inputs.equals(lastChecked)) {
            var survey = read(false);
            update(survey, false, List.of());
            lastChecked = survey.unavailable().isEmpty() ? inputs : List.of();
        }
        return true;
    }

    /** Unreserves the CPUs and memory of instances whose framework was torn down. Their volumes stay. */
    private void releaseAbandoned(ClusterState state) {
        var names = frameworkNames(state);
        for (var agent : state.agents()) {
            var abandoned = state.decided()
                    .agent(agent.id())
                    .filter(admitted ->
                            agent.connected() && !admitted.converted().isEmpty())
                    .map(admitted -> admitted.converted()
                            .filter(kind -> !kind.persistent()
                                    && !names.contains(
                                            AgentVolume.labels(kind).getOrDefault(VolumeNames.FRAMEWORK_LABEL, ""))
                                    && AgentVolume.labels(kind).containsKey(VolumeNames.FRAMEWORK_LABEL)
                                    && agent.used().filter(kind::equals).isEmpty()))
                    .filter(resources -> !resources.isEmpty());
            abandoned.ifPresent(resources -> state.live()
                    .epoch()
                    .ifPresent(epoch -> loop.offer(
                            epoch,
                            // No request waits for this ticket.
                            new Command.ConvertResources(
                                    new Ticket(0), agent.id(), new ResourceOperation.Unreserve(resources)))));
        }
    }

    static Set<String> frameworkNames(ClusterState state) {
        return state.decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty())
                .map(framework -> framework.info().name())
                .collect(Collectors.toSet());
    }

    /** Asks only plugins that use the volume library; after a restore, any plugin may have started to since the backup. */
    private VolumeSurvey read(boolean restoring) {
        var before = loop.published();
        var volumes = AgentVolume.all(before.state());
        var named = volumes.stream()
                .filter(volume -> volume.bindingId().isPresent())
                .map(volume -> volume.framework(before.state()).orElse(""))
                .collect(Collectors.toSet());
        var reporters = new HashMap<String, PluginId>();
        var bindings = new ArrayList<VolumeSurvey.Binding>();
        var unavailable = before.state().decided().plugins().keySet().stream()
                .filter(id -> hasBindings(before.state(), id))
                .collect(Collectors.toCollection(ArrayList::new));
        for (var plugin : plugins.listings()) {
            var name = plugin.description().framework().name();
            boolean possible = !plugin.description().kinds().isEmpty() && restoring && named.contains("");
            if (unavailable.remove(plugin.id()) || named.contains(name) || possible) {
                try {
                    list(plugin.id()).ifPresent(json -> {
                        reporters.put(name, plugin.id());
                        json.path("bindings").forEach(one -> bindings.add(new VolumeSurvey.Binding(plugin.id(), one)));
                    });
                } catch (CompletionException e) {
                    LOG.debug(
                            "Cannot list the volumes of plugin '{}'.",
                            plugin.id().value(),
                            e);
                    unavailable.add(plugin.id());
                }
            }
        }
        var after = loop.published();
        if (!after.leads() || !after.epoch().equals(before.epoch())) {
            throw new IllegalStateException("This master is not the leader.");
        }
        return new VolumeSurvey(after.state(), reporters, bindings, unavailable);
    }

    private static boolean hasBindings(ClusterState state, PluginId plugin) {
        return state.decided().plugin(plugin).entries().keySet().stream()
                .anyMatch(key -> key.startsWith(PersistentVolumes.TABLE + "/"));
    }

    /** Returns empty for a plugin that does not report its volumes. */
    private Optional<JsonNode> list(PluginId plugin) {
        var response = ask(plugin, "list", JsonText.object(), Requester.UNRESTRICTED);
        return response.status() == 200
                        && JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(var json)
                        && json.has("bindings")
                ? Optional.of(json)
                : Optional.empty();
    }

    /** Returns whether there was anything to tell. During a hold, only the confirmation does. */
    private boolean update(VolumeSurvey survey, boolean restoring, List<WorkloadRow> workloads) {
        if (survey.state().decided().held() != restoring) {
            return false;
        }
        var inventories = survey.inventories(
                restoring,
                volume -> VolumeSurvey.workload(volume, workloads)
                        .flatMap(row -> plugins.listings().stream()
                                .filter(plugin -> plugin.description().kinds().contains(row.kind()))
                                .findFirst())
                        .map(PluginListing::id));
        inventories.forEach((plugin, parts) -> parts.forEach(part -> {
            if (ask(plugin, "inventory", part.toJson(), Requester.UNRESTRICTED).status() != 200) {
                throw new IllegalStateException(
                        "Plugin '%s' did not accept the list of its volumes.".formatted(plugin.value()));
            }
        }));
        return !inventories.isEmpty();
    }

    private Response ask(PluginId plugin, String action, JsonNode body, Requester caller) {
        var request = new Request(
                action.equals("list") ? "GET" : action.equals("destroy") ? "DELETE" : "POST",
                TurnScheduler.VOLUMES_PATH + action,
                Map.of(),
                Map.of(),
                Blob.utf8(JsonText.print(body)),
                caller);
        return plugins.answerer(plugin)
                .map(answerer -> send.apply(answerer, request))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("The plugin is not loaded.")))
                .join();
    }
}
