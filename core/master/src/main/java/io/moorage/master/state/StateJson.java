package io.moorage.master.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.RunningExecutor;
import io.moorage.master.loop.Published;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the whole published state as JSON, piece by piece. */
public final class StateJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator out;
    private final ClusterState state;
    private final List<MadeOffer> offers;
    private final Map<AgentId, List<MadeOffer>> offersByAgent;
    private final Map<FrameworkId, List<MadeOffer>> offersByFramework;
    private final Map<FrameworkId, Integer> shared = new HashMap<>();
    private final Set<String> excluded;

    private StateJson(JsonGenerator out, ClusterState state, Set<String> excluded) {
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
        try (var out = FACTORY.createGenerator(bytes)) {
            new StateJson(out, published.state(), excluded).write(published);
        }
    }

    /** Returns the executors of an agent as the state shows them. */
    public static JsonArray executors(LiveAgent agent) {
        var text = new StringWriter();
        try (var out = FACTORY.createGenerator(text)) {
            var writer = new StateJson(out, ClusterState.EMPTY, Set.of());
            out.writeStartArray();
            for (var executor : agent.executors().values()) {
                writer.writeExecutor(executor);
            }
            out.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new JsonArray(text.toString());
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
        out.writeStartObject();
        if (published.epoch().isPresent()) {
            out.writeStringField(
                    "clusterId", published.epoch().get().clusterId().value());
            out.writeNumberField("term", published.epoch().get().term());
        }
        out.writeNumberField("sequence", published.sequence());
        out.writeArrayFieldStart("agents");
        var total = Resources.NONE;
        for (var agent : sortedAgents()) {
            var live = state.live().agent(agent);
            total = total.plus(
                    live.map(known -> known.info().resources().scalars()).orElse(Resources.NONE));
            writeAgent(agent, live);
        }
        out.writeEndArray();
        out.writeArrayFieldStart("frameworks");
        for (var framework : state.decided().frameworks().values()) {
            if (framework.tornDownAt().isEmpty()) {
                writeFramework(framework, state.live().framework(framework.id()), total);
            }
        }
        out.writeEndArray();
        writeOffers();
        out.writeEndObject();
    }

    private java.util.List<AdmittedAgent> sortedAgents() {
        return state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .toList();
    }

    private void writeAgent(AdmittedAgent agent, Optional<LiveAgent> live) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", agent.id().value());
        out.writeStringField("hostname", agent.hostname());
        out.writeStringField("standing", agent.standing().name());
        out.writeStringField("since", agent.since().toString());
        out.writeBooleanField("connected", live.filter(LiveAgent::connected).isPresent());
        out.writeBooleanField("awaited", state.live().awaited().containsKey(agent.id()));
        var whyNotOffered = state.whyNotOffered(agent.id());
        if (whyNotOffered.isPresent()) {
            out.writeStringField("whyNotOffered", whyNotOffered.get());
        }
        writeDuty(agent);
        if (live.isPresent()) {
            var known = live.get();
            writeMaintenance(known);
            out.writeStringField("ip", known.info().ip());
            out.writeNumberField("port", known.info().port());
            out.writeStringField("version", known.info().version());
            out.writeArrayFieldStart("capabilities");
            for (var capability : known.info().capabilities()) {
                out.writeString(capability);
            }
            out.writeEndArray();
            out.writeFieldName("plugins");
            out.writeRawValue(AgentPluginsJson.of(known).encode());
            out.writeFieldName("runtimes");
            out.writeRawValue(runtimes(known.info()).encode());
            writeResources("resources", known.info().resources());
            writeResources("used", known.used());
            writeResources("offered", sum(offersByAgent.getOrDefault(agent.id(), List.of())));
            writeValues("attributes", known.info().attributes());
            if (known.info().domain().isPresent()) {
                out.writeStringField("domain", known.info().domain().get().toString());
            }
            out.writeArrayFieldStart("tasks");
            for (var task : known.tasks().values()) {
                writeTask(task);
            }
            out.writeEndArray();
            out.writeArrayFieldStart("executors");
            for (var executor : known.executors().values()) {
                writeExecutor(executor);
            }
            out.writeEndArray();
        }
        out.writeEndObject();
    }

    /** What operators decided of it, if anything. */
    private void writeDuty(AdmittedAgent agent) throws IOException {
        if (agent.deactivatedAt().isPresent()) {
            out.writeStringField("deactivatedAt", agent.deactivatedAt().get().toString());
        }
        if (agent.drain().isPresent()) {
            out.writeStringField("drain", agent.drain().get().state().name());
        }
    }

    private void writeMaintenance(LiveAgent agent) throws IOException {
        var window = state.decided().maintenance().windowOf(agent.info());
        if (window.isPresent()) {
            out.writeObjectFieldStart("maintenance");
            out.writeStringField("start", window.get().start().toString());
            if (window.get().duration().isPresent()) {
                out.writeNumberField(
                        "durationSeconds", window.get().duration().get().toMillis() / 1000.0);
            }
            out.writeEndObject();
        }
    }

    private void writeTask(LiveTask task) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", task.key().taskId().value());
        out.writeStringField("frameworkId", task.key().frameworkId().value());
        out.writeStringField("name", task.info().name());
        out.writeStringField("state", task.latest().name());
        if (task.info().executor().isPresent()) {
            out.writeStringField(
                    "executorId", task.info().executor().get().executorId().value());
        }
        out.writeBooleanField("accepted", task.acceptedByAgent());
        out.writeBooleanField("killing", state.decided().killIntents().containsKey(task.key()));
        writeResources("resources", task.info().resources());
        out.writeObjectFieldStart("labels");
        for (var label : task.info().labels().entrySet()) {
            out.writeStringField(label.getKey(), label.getValue());
        }
        out.writeEndObject();
        if (task.status().isPresent()) {
            var status = task.status().get();
            out.writeStringField("message", status.message());
            out.writeStringField("at", status.timestamp().toString());
            if (status.healthy().isPresent()) {
                out.writeBooleanField("healthy", status.healthy().get());
            }
            if (status.reason().isPresent()) {
                out.writeStringField("reason", status.reason().get().name());
            }
        }
        out.writeEndObject();
    }

    private void writeFramework(DecidedFramework framework, Optional<LiveFramework> live, Resources total)
            throws IOException {
        out.writeStartObject();
        out.writeStringField("id", framework.id().value());
        out.writeStringField("name", framework.info().name());
        out.writeStringField("user", framework.info().user());
        out.writeStringField("webuiUrl", framework.info().webuiUrl());
        if (framework.plugin().isPresent()) {
            out.writeStringField("plugin", framework.plugin().get().value());
        }
        if (framework.failoverDeadline().isPresent()) {
            out.writeStringField(
                    "failoverDeadline", framework.failoverDeadline().get().toString());
        }
        out.writeArrayFieldStart("roles");
        for (var role : framework.info().roles()) {
            out.writeString(role.value());
        }
        out.writeEndArray();
        out.writeBooleanField("connected", live.filter(LiveFramework::connected).isPresent());
        var used = live.map(LiveFramework::used).orElse(Resources.NONE);
        var its = offersByFramework.getOrDefault(framework.id(), List.of());
        var offered = sum(its).scalars();
        writeResources("used", used);
        writeResources("offered", offered);
        out.writeNumberField("share", share(used.plus(offered), total));
        out.writeNumberField("tasks", live.map(known -> known.tasks().size()).orElse(0));
        out.writeNumberField("offers", its.size());
        if (shared.containsKey(framework.id())) { // it may accept these, too, unless their holder does first
            out.writeNumberField("sharedOffers", shared.get(framework.id()));
        }
        var oldest = its.stream().map(MadeOffer::madeAt).min(Comparator.naturalOrder());
        if (oldest.isPresent()) {
            out.writeStringField("oldestOffer", oldest.get().toString());
        }
        out.writeArrayFieldStart("suppressed");
        for (var role : live.map(LiveFramework::suppressed).orElse(org.pcollections.HashTreePSet.empty())) {
            out.writeString(role.value());
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static Resources sum(List<MadeOffer> offers) {
        return Resources.sum(offers.stream().map(MadeOffer::resources).toList());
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

    private void writeOffers() throws IOException {
        out.writeArrayFieldStart("offers");
        for (var offer : offers) {
            out.writeStartObject();
            out.writeStringField("id", offer.id().value());
            out.writeStringField("frameworkId", offer.frameworkId().value());
            out.writeStringField("agentId", offer.agentId().value());
            out.writeStringField("role", offer.role().value());
            out.writeStringField("madeAt", offer.madeAt().toString());
            writeResources("resources", offer.resources());
            if (!offer.sharers().isEmpty()) { // an optimistic offer
                out.writeArrayFieldStart("sharedWith");
                for (var sharer : offer.sharers()) {
                    out.writeString(sharer.frameworkId().value());
                }
                out.writeEndArray();
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    /** All kinds by name, and under {@code FIELDByKind} what is not plain, if there is some. */
    private void writeResources(String field, Resources resources) throws IOException {
        writeValues(field, resources.flattened().byName());
        if (!resources.special().isEmpty()) {
            out.writeArrayFieldStart(field + "ByKind");
            for (var resource : resources.special()) {
                ResourceJsonWriter.write(resource, out);
            }
            out.writeEndArray();
        }
    }

    private void writeValues(String field, Map<String, Value> values) throws IOException {
        out.writeObjectFieldStart(field);
        for (var entry : values.entrySet()) {
            switch (entry.getValue()) {
                case Value.Scalar scalar -> out.writeNumberField(entry.getKey(), scalar.units());
                case Value.Ranges ranges -> out.writeStringField(entry.getKey(), ranges.toString());
                case Value.Items items -> out.writeStringField(entry.getKey(), items.toString());
                case Value.Text text -> out.writeStringField(entry.getKey(), text.text());
            }
        }
        out.writeEndObject();
    }

    private void writeExecutor(RunningExecutor executor) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", executor.info().executorId().value());
        out.writeStringField("frameworkId", executor.frameworkId().value());
        out.writeStringField("name", executor.info().name());
        out.writeStringField("role", executor.role().value());
        writeResources("resources", executor.info().resources());
        out.writeEndObject();
    }
}
