package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code moor describe}, the console and alerts show of a database. */
final class PostgresHooks implements OperatorHooks {
    private static Status status(StoredWorkload workload) {
        return workload.status(Status.class).orElse(Status.FIRST);
    }

    private static String lag(Status.Member member) {
        return member.is(Status.Member.SYNC, Status.Member.REPLICA) ? (member.lagBytes() >> 20) + " MiB" : "";
    }

    @Override
    public void addToReport(StoredWorkload workload, Workload report) {
        alerts(status(workload)).forEach(report::alert);
    }

    private static Stream<String> alerts(Status status) {
        return Stream.concat(
                        status.faults().stream(), Stream.of(status.backups().alert()))
                .filter(text -> !text.isEmpty());
    }

    @Override
    public Optional<ObjectNode> submissionOf(String action, JsonNode arguments, StoredWorkload workload) {
        return Backups.submission(action, arguments, workload, status(workload).backups());
    }

    @Override
    public void addDetails(StoredWorkload workload, Workload report) {
        var status = status(workload);
        if (status.version() > 0) {
            report.detail("version", "PostgreSQL " + status.version())
                    .detail("last backup", Backups.summary(status.backups()));
        }
        report.table(
                List.of("MEMBER", "HOST", "ROLE", "LAG"),
                status.members().stream()
                        .map(member -> List.of("m" + member.index(), member.host(), member.role(), lag(member)))
                        .toList());
    }

    @Override
    public Optional<Page> page(StoredWorkload workload) {
        var status = status(workload);
        var page = new Page(Content.of("PostgreSQL").detail("Last backup: " + Backups.summary(status.backups())))
                .status(workload.state().name().toLowerCase(Locale.ROOT))
                .scalable("A database has 1, 3 or 5 members.")
                .removal("Remove", "The database stops. Its volumes, backups and secrets are kept.");
        if (!workload.message().isEmpty()) {
            page.reason(workload.message());
        }
        alerts(status).forEach(page::notice);
        page.tab("members", "Members")
                .table(new PageTable<>("Members", status::members, member -> "m" + member.index())
                        .column(
                                "Member",
                                member -> Content.of("m" + member.index()).detail(member.host()))
                        .column(
                                "Role",
                                member -> Content.of(member.role() + " ").time(member.since()))
                        .column("Lag", member -> Content.of(lag(member))));
        return Optional.of(page);
    }
}
