package io.moorage.master.state;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.endpoints.ClassicJson;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.RunningExecutor;
import io.moorage.master.loop.Published;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.LentHoldings;
import io.moorage.master.reclaim.ReclaimStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the whole published state as JSON, piece by piece. */
public final class StateJson {
    private final ClassicJson out;
    private final ClusterState state;
    private final List<MadeOffer> offers;
    private final Map<AgentId, List<MadeOffer>> offersByAgent;
    private final Map<FrameworkId, List<MadeOffer>> offersByFramework;
    private final Map<FrameworkId, Integer> shared = new HashMap<>();
    private final Set<String> excluded;

    private boolean withTasks = true;

    private StateJson(ClassicJson out, ClusterState state, Set<String> excluded) {
        this.out = out;
        this.excluded = excluded;
        this.state = state;
        offers = state.live().offers().all();
        offersByAgent = offers.stream().collect(Collectors.groupingBy(MadeOffer::agentId));
        offersByFramework = offers.stream().collect(Collectors.groupingBy(MadeOffer::frameworkId));
        offers.forEach(offer -> offer.sharers().forEach(sharer -> shared.merge(sharer.frameworkId(), 1, Integer::sum)));
    }

    /** Writes the state. The resources named in {@code excluded} count in nobody's share. */
    public static void write(Published published, Set<String> excluded, OutputStream bytes) throws IOException {
        try (var out = new ClassicJson(bytes)) {
            out.object(() -> new StateJson(out, published.state(), excluded).write(published));
        }
    }

    /** Writes the part of the state that does not grow with the number of tasks. */
    static void writeWithoutTasks(Published published, Set<String> excluded, OutputStream bytes) throws IOException {
        try (var out = new ClassicJson(bytes)) {
            var json = new StateJson(out, published.state(), excluded);
            json.withTasks = false;
            out.object(() -> json.write(published));
        }
    }

    /** Returns the executors of an agent as the state shows them. */
    public static JsonArray executors(LiveAgent agent) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ClassicJson(bytes)) {
            out.list(agent.executors().values(), new StateJson(out, ClusterState.EMPTY, Set.of())::writeExecutor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new JsonArray(bytes.toString(StandardCharsets.UTF_8));
    }

    public static JsonArray runtimes(AgentInfo agent) {
        var json = new JsonArray();
        for (var runtime : agent.runtimes()) {
            json.add(new JsonObject()
                    .put("name", runtime.name())
                    .put("available", runtime.available())
                    .put("warning", runtime.warning()));
        }
        return json;
    }

    private void write(Published published) throws IOException {
        if (published.epoch().isPresent()) {
            var epoch = published.epoch().get();
            out.text("clusterId", epoch.clusterId().value()).whole("term", epoch.term());
        }
        var agents = state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .toList();
        var total = agents.stream()
                .flatMap(agent -> state.live().agent(agent).stream())
                .map(agent -> agent.info().resources().scalars())
                .reduce(Resources.NONE, Resources::plus);
        var lent = new LentHoldings(state);
        var frameworks = state.decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty())
                .toList();
        out.whole("sequence", published.sequence())
                .list("agents", agents, agent -> out.object(() -> writeAgent(agent)))
                .list("frameworks", frameworks, framework -> out.object(() -> writeFramework(framework, total, lent)))
                .list("offers", offers, offer -> out.object(() -> writeOffer(offer)));
    }

    private void writeAgent(AdmittedAgent agent) throws IOException {
        var live = state.live().agent(agent);
        out.text("id", agent.id().value())
                .text("hostname", agent.hostname())
                .text("standing", agent.standing().name())
                .text("since", agent.since().toString())
                .flag("connected", live.filter(LiveAgent::connected).isPresent())
                .flag("awaited", state.live().awaited().containsKey(agent.id()))
                .text("whyNotOffered", state.whyNotOffered(agent.id()))
                .text("deactivatedAt", agent.deactivatedAt())
                .text("drain", agent.drain().map(drain -> drain.state().name()));
        if (live.isPresent()) {
            writeMaintenance(live.get());
            writeLiveAgent(live.get());
        }
    }

    private void writeLiveAgent(LiveAgent agent) throws IOException {
        var info = agent.info();
        out.text("ip", info.ip())
                .whole("port", info.port())
                .text("version", info.version())
                .texts("capabilities", info.capabilities());
        out.generator().writeFieldName("plugins");
        out.generator().writeRawValue(AgentPluginsJson.of(agent).encode());
        out.generator().writeFieldName("runtimes");
        out.generator().writeRawValue(runtimes(info).encode());
        out.generator().writeFieldName("reclaim");
        out.generator().writeRawValue(ReclaimStatus.of(agent).toJson().toString());
        if (agent.disk().isPresent()) {
            out.generator().writeFieldName("disk");
            out.generator().writeRawValue(DiskJson.of(agent.disk().get()).encode());
        }
        writeResources("resources", info.resources());
        var offered = Resources.sum(offersByAgent.getOrDefault(agent.id(), List.of()).stream()
                .map(MadeOffer::resources)
                .toList());
        writeResources("used", Lending.allocated(agent), agent.used());
        writeResources("offered", Lending.allocated(agent, offered), offered);
        writeValues("attributes", info.attributes());
        out.text("domain", info.domain());
        if (withTasks) {
            out.list("tasks", agent.tasks().values(), task -> out.object(() -> writeTask(task)));
        }
        out.list("executors", agent.executors().values(), this::writeExecutor);
    }

    private void writeMaintenance(LiveAgent agent) throws IOException {
        var window = state.decided().maintenance().windowOf(agent.info());
        if (window.isPresent()) {
            out.object("maintenance", () -> {
                out.text("start", window.get().start().toString());
                var duration = window.get().duration();
                if (duration.isPresent()) {
                    out.generator()
                            .writeNumberField("durationSeconds", duration.get().toMillis() / 1000.0);
                }
            });
        }
    }

    private void writeTask(LiveTask task) throws IOException {
        out.text("id", task.key().taskId().value())
                .text("frameworkId", task.key().frameworkId().value())
                .text("name", task.info().name())
                .text("state", task.latest().name())
                .text(
                        "executorId",
                        task.info().executor().map(ExecutorInfo::executorId).map(ExecutorId::value))
                .flag("accepted", task.acceptedByAgent())
                .flag("revocable", Lending.revocable(task.info()))
                .flag("killing", state.decided().killIntents().containsKey(task.key()));
        writeResources("resources", task.info().resources());
        out.object("labels", () -> {
            for (var label : task.info().labels().entrySet()) {
                out.text(label.getKey(), label.getValue());
            }
        });
        if (task.status().isPresent()) {
            var status = task.status().get();
            out.text("message", status.message()).text("at", status.timestamp().toString());
            if (status.healthy().isPresent()) {
                out.flag("healthy", status.healthy().get());
            }
            out.text("reason", status.reason().map(Enum::name));
        }
    }

    private void writeFramework(DecidedFramework framework, Resources total, LentHoldings lent) throws IOException {
        var live = state.live().framework(framework.id());
        out.text("id", framework.id().value())
                .text("name", framework.info().name())
                .text("user", framework.info().user())
                .text("webuiUrl", framework.info().webuiUrl())
                .text("plugin", framework.plugin().map(PluginId::value))
                .text("failoverDeadline", framework.failoverDeadline())
                .texts(
                        "roles",
                        framework.info().roles().stream().map(Role::value).toList())
                .flag("connected", live.filter(LiveFramework::connected).isPresent());
        var used = live.map(lent::allocated).orElse(Resources.NONE);
        var its = offersByFramework.getOrDefault(framework.id(), List.of());
        var offered = Resources.sum(
                        its.stream().map(offer -> Lending.offered(state, offer)).toList())
                .scalars();
        writeResources("used", used);
        writeResources("offered", offered);
        writeValues("revocableInUse", lent.of(framework.id()).byName());
        out.generator().writeNumberField("share", share(used.plus(offered), total));
        out.whole("tasks", live.map(known -> known.tasks().size()).orElse(0)).whole("offers", its.size());
        if (shared.containsKey(framework.id())) { // it may accept these, too, unless their holder does first
            out.whole("sharedOffers", shared.get(framework.id()));
        }
        var suppressed = live.stream().flatMap(known -> known.suppressed().stream());
        out.text("oldestOffer", its.stream().map(MadeOffer::madeAt).min(Comparator.naturalOrder()))
                .texts("suppressed", suppressed.map(Role::value).toList());
    }

    /** The largest of the fractions that it holds of each resource (its dominant share). */
    private double share(Resources held, Resources total) {
        double share = 0;
        for (var name : held.byName().keySet()) {
            long all = excluded.contains(name) ? 0 : total.thousandths(name);
            share = all > 0 ? Math.max(share, (double) held.thousandths(name) / all) : share;
        }
        return share;
    }

    private void writeOffer(MadeOffer offer) throws IOException {
        out.text("id", offer.id().value())
                .text("frameworkId", offer.frameworkId().value())
                .text("agentId", offer.agentId().value())
                .text("role", offer.role().value())
                .text("madeAt", offer.madeAt().toString());
        writeResources("resources", Lending.offered(state, offer), offer.resources());
        if (!offer.sharers().isEmpty()) { // an optimistic offer
            var ids =
                    offer.sharers().stream().map(sharer -> sharer.frameworkId().value());
            out.texts("sharedWith", ids.toList());
        }
    }

    private void writeResources(String field, Resources resources) throws IOException {
        writeResources(field, resources, resources);
    }

    /** Writes the counted resources by name, and under {@code FIELDByKind} all that are not plain, if there are any. */
    private void writeResources(String field, Resources counted, Resources resources) throws IOException {
        writeValues(field, counted.flattened().byName());
        if (!resources.special().isEmpty()) {
            out.list(field + "ByKind", resources.special(), one -> ResourceJsonWriter.write(one, out.generator()));
        }
    }

    /** Numbers and sets are not formatted as {@link ClassicJson#values} formats them. */
    private void writeValues(String field, Map<String, Value> values) throws IOException {
        out.object(field, () -> {
            for (var entry : values.entrySet()) {
                switch (entry.getValue()) {
                    case Value.Scalar scalar -> out.generator().writeNumberField(entry.getKey(), scalar.units());
                    case Value.Ranges ranges -> out.text(entry.getKey(), ranges.toString());
                    case Value.Items items -> out.text(entry.getKey(), items.toString());
                    case Value.Text text -> out.text(entry.getKey(), text.text());
                }
            }
        });
    }

    private void writeExecutor(RunningExecutor executor) throws IOException {
        out.object(() -> {
            out.text("id", executor.info().executorId().value())
                    .text("frameworkId", executor.frameworkId().value())
                    .text("name", executor.info().name())
                    .text("role", executor.role().value());
            writeResources("resources", executor.info().resources());
        });
    }
}
