package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.reclaim.ReclaimStatus;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** An agent, with the tasks and resources that the viewer may see. */
public final class AgentRow {
    static final Listing<AgentRow> LIST = new Listing<>(
                    "hostname", Comparator.comparingInt((AgentRow row) -> row.agent.slot()))
            .search(row -> List.of(
                    row.agent.id().value(),
                    row.agent.hostname(),
                    row.live.map(AgentRow::searchText).orElse("")))
            .status(
                    row -> row.status,
                    List.of(
                            "unreachable",
                            "disconnected",
                            "draining",
                            "drained",
                            "deactivated",
                            "maintenance",
                            "active",
                            "gone"))
            .sort("hostname", row -> row.agent.hostname())
            .sort("id", row -> row.agent.slot())
            .sort("since", row -> row.agent.since())
            .sort("tasks", row -> row.tasks)
            .sort("cpus", row -> row.allocated.fraction(Resources.CPUS, row.total))
            .sort("mem", row -> row.allocated.fraction(Resources.MEM, row.total));

    private final AdmittedAgent agent;
    private final Optional<LiveAgent> live;
    private final String status;
    private final long tasks;
    private final Amounts total;
    private final Amounts allocated;

    public AgentRow(Viewer viewer, AdmittedAgent agent) {
        this.agent = agent;
        live = viewer.state().live().agent(agent);
        status = status(viewer.state(), agent);
        tasks = live.map(known -> countTasks(viewer, known)).orElse(0L);
        total = Amounts.of(
                viewer.visible(live.map(known -> known.info().resources()).orElse(agent.resources())));
        allocated = Amounts.of(viewer.visible(live.map(Lending::allocated).orElse(Resources.NONE)));
    }

    static List<AgentRow> all(Viewer viewer) {
        return viewer.state().decided().agents().values().stream()
                .map(agent -> new AgentRow(viewer, agent))
                .toList();
    }

    /** A drained agent keeps that status when it is switched off. */
    static String status(ClusterState state, AdmittedAgent agent) {
        if (agent.leftByOrder()) {
            return agent.gone() ? "gone" : "maintenance";
        }
        if (agent.drain().isPresent() && !agent.draining()) {
            return "drained";
        }
        if (state.live().agent(agent).filter(LiveAgent::connected).isEmpty()) {
            return agent.standing() == AdmittedAgent.Standing.UNREACHABLE ? "unreachable" : "disconnected";
        }
        if (agent.draining()) {
            return "draining";
        }
        return agent.deactivatedAt().isPresent() ? "deactivated" : "active";
    }

    private static long countTasks(Viewer viewer, LiveAgent agent) {
        return viewer.seesAll()
                ? agent.tasks().size()
                : AgentTasks.of(agent).groups().stream()
                        .filter(group -> viewer.seesTasks(group.frameworkId(), group.role()))
                        .mapToLong(group -> group.tasks().size())
                        .sum();
    }

    private static String searchText(LiveAgent agent) {
        var text = new StringJoiner(" ").add(agent.info().ip()).add(agent.info().version());
        agent.info().domain().ifPresent(domain -> text.add(domain.toString()));
        agent.info().attributes().forEach((name, value) -> text.add(name + ":" + value));
        return text.toString();
    }

    public ObjectNode toJson() {
        var json = JsonText.object()
                .put("id", agent.id().value())
                .put("hostname", agent.hostname())
                .put("status", status)
                .put("since", agent.since().toString())
                .put("tasks", tasks);
        total.writeTo(json, "total");
        allocated.writeTo(json, "allocated");
        live.ifPresent(known -> json.set("reclaim", ReclaimStatus.of(known).toJson()));
        var attributes = json.putObject("attributes");
        live.map(LiveAgent::info).ifPresent(info -> {
            json.put("version", info.version()).put("ip", info.ip()).put("port", info.port());
            info.domain().ifPresent(domain -> json.put("domain", domain.toString()));
            info.attributes().forEach((name, value) -> attributes.put(name, value.toString()));
        });
        return json;
    }
}
