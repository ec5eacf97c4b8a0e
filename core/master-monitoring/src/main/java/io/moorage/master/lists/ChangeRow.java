package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.notice.Subject;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.workloads.Filters;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A recent change. The agent, kind and workload are empty where they do not apply. */
record ChangeRow(Instant at, Notice notice, String agent, String kind, String workload) {
    private static final int TASKS_MAX = 1_000;

    static final Listing<ChangeRow> LIST = new Listing<>(
                    "-at", Comparator.comparing((ChangeRow row) -> row.notice.message()))
            .search(row -> List.of(row.notice.message(), row.notice.subject().id(), row.workload))
            .status(ChangeRow::status, List.of("warning", "info"))
            .choice(
                    "type",
                    row -> row.notice.subject().type().label(),
                    Stream.of(Subject.Type.values()).map(Subject.Type::label).toList())
            .equal("agent", ChangeRow::agent)
            .filter("kind", Filters.anyOf(ChangeRow::kind))
            .equal("workload", ChangeRow::workload)
            .sort("at", ChangeRow::at);

    /** Merges the master's log, the failures of tasks and the events of the viewer's workloads. */
    static List<ChangeRow> all(Viewer viewer, RecentChanges log, TaskSnapshot tasks, List<WorkloadRow> workloads) {
        var rows = new ArrayList<ChangeRow>();
        for (var entry : log.entries()) {
            var subject = entry.notice().subject();
            if (viewer.seesAll() || visible(viewer, subject)) {
                rows.add(new ChangeRow(
                        entry.at(), entry.notice(), subject.type() == Subject.Type.AGENT ? subject.id() : "", "", ""));
            }
        }
        var text = ChangeText.of(viewer.state().decided());
        tasks.failures(viewer).limit(TASKS_MAX).forEach(row -> {
            var agent = row.place().agentId();
            var update = row.update().orElseThrow();
            rows.add(new ChangeRow(
                    update.timestamp(),
                    text.update(row.key(), agent, update),
                    agent.value(),
                    row.kind(),
                    row.workload()));
        });
        for (var row : workloads) {
            for (var event : row.events()) {
                var notice = new Notice(row.subject(), event.warning(), row.title() + " " + event.text() + ".");
                rows.add(new ChangeRow(event.at(), notice, "", row.kind(), row.id()));
            }
        }
        return rows;
    }

    private static boolean visible(Viewer viewer, Subject subject) {
        var sight = viewer.sight();
        return switch (subject.type()) {
            case AGENT, MASTER -> true;
            case CLUSTER -> sight.maintenance();
            case FRAMEWORK -> sight.framework(viewer.state(), new FrameworkId(subject.id()));
            case ROLE -> sight.role(new Role(subject.id())) && sight.quota(new Role(subject.id()));
            case PLUGIN, SECRET, TOKEN, WORKLOAD, TASK, VOLUME -> false;
        };
    }

    private String status() {
        return notice.warning() ? "warning" : "info";
    }

    ObjectNode toJson() {
        return JsonText.object()
                .put("at", at.toString())
                .put("status", status())
                .put("message", notice.message())
                .set("subject", json(notice.subject()));
    }

    static ObjectNode json(Subject subject) {
        var json = JsonText.object().put("type", subject.type().label()).put("id", subject.id());
        return subject.scope().isEmpty()
                ? json
                : json.put(subject.type() == Subject.Type.TASK ? "frameworkId" : "kind", subject.scope());
    }
}
