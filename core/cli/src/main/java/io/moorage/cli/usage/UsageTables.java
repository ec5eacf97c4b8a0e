package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.traffic.RequestFigures;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/** Lays out usage responses as tables. A value that was not measured appears as a dash. */
public final class UsageTables {
    private final List<String> titles = new ArrayList<>();
    private final List<Function<JsonNode, String>> cells = new ArrayList<>();

    private UsageTables() {}

    /** Returns the rows of {@code /usage/evictions}. */
    public static Table evictions(List<JsonNode> rows, Function<JsonNode, String> age) {
        return new UsageTables()
                .column("EVICTED", row -> age.apply(row.path("at")))
                .column("TASK", row -> Task.name(row.path("taskId").asText()))
                .text("ROLE", "/role")
                .text("HOST", "/hostname")
                .text("CAUSE", "/cause")
                .fill(rows);
    }

    /** Returns the rows of {@code /usage/top}, grouped by task, workload, agent or role. */
    public static Table current(String by, List<JsonNode> rows) {
        var table = new UsageTables();
        switch (by) {
            case "task" ->
                table.column("TASK", row -> Task.name(row.path("taskId").asText()))
                        .text("ROLE", "/role")
                        .text("HOST", "/hostname");
            case "agent" ->
                table.text("AGENT", "/agentId").text("HOST", "/hostname").text("TASKS", "/tasks");
            default -> table.names(by.equals("role")).text("TASKS", "/tasks");
        }
        boolean sums = !by.equals("task");
        table.resource(rows, sums, "CPUS USED", "cpus", 2)
                .resource(rows, sums, "MIB USED", "mem", 0)
                .unlessZero(rows, "GPUS", "/allocated/gpus", 0);
        if (sums) {
            table.unlessZero(rows, "REVOCABLE GPUS", "/revocableInUse/gpus", 0)
                    .unlessZero(rows, "EVICTED 1H", "/evictions", 0);
        } else if (rows.stream().anyMatch(row -> row.path("revocableTasks").asInt() > 0)) {
            table.column("REVOCABLE", row -> row.path("revocableTasks").asInt() > 0 ? "yes" : "no");
        }
        return (rows.stream().anyMatch(row -> row.has("traffic")) && sums ? table.traffic() : table).fill(rows);
    }

    /** Returns the requests of the workloads in the rows of {@code /usage/top}. */
    public static Table requests(List<JsonNode> rows) {
        var workloads = new LinkedHashMap<JsonNode, JsonNode>();
        rows.stream().filter(row -> row.has("traffic")).forEach(row -> workloads.put(row.path("workload"), row));
        return new UsageTables().names(false).traffic().fill(List.copyOf(workloads.values()));
    }

    private UsageTables traffic() {
        return number("REQ/S", "/traffic/perSecond", 2)
                .number("ERROR %", "/traffic/errorPercent", 1)
                .column("P95 MS", row -> RequestFigures.millis(row.at("/traffic/latencyMillis/p95")));
    }

    private UsageTables resource(List<JsonNode> rows, boolean sums, String title, String name, int decimals) {
        number(title, "/used/" + name, decimals)
                .number("ALLOCATED", "/allocated/" + name, decimals)
                .unlessZero(rows, "RECLAIMED", "/reclaimed/" + name, decimals);
        if (sums) {
            unlessZero(rows, "REVOCABLE", "/revocableInUse/" + name, decimals);
        }
        return unlessZero(rows, "TOTAL", "/capacity/" + name, decimals);
    }

    /** Returns the sizes that {@code /usage/savings} compares, and the differences between them. */
    public static Table savings(JsonNode report) {
        var rows = List.of(
                size(report, "/separate", "Separate clusters"),
                size(report, "/pool", "One pool"),
                size(report, "/saved", "Saved"),
                size(report, "/savedByPooling", "  by pooling"),
                size(report, "/savedByReclaim", "  by reclaim"));
        return new UsageTables().text("PEAK", "/title").size(report, rows, "").fill(rows);
    }

    /** Returns the roles of {@code /usage/savings}. */
    public static Table rolePeaks(JsonNode report) {
        var rows = Json.elements(report.path("items"));
        return new UsageTables()
                .text("ROLE", "/role")
                .size(report, rows, "/peak")
                .number("MEAN CPUS", "/meanCpus", 2)
                .column(
                        "CPU PEAK AT",
                        row -> UsageVerb.time(row.path("cpusPeakAt")).toString())
                .fill(rows);
    }

    private static JsonNode size(JsonNode report, String pointer, String title) {
        return report.at(pointer).<ObjectNode>deepCopy().put("title", title);
    }

    private UsageTables size(JsonNode report, List<JsonNode> rows, String at) {
        return number("CPUS", at + "/cpus", 2)
                .number("MEM MIB", at + "/mem", 0)
                .unlessZero(rows, "DISK MIB", at + "/disk", 0)
                .unlessZero(rows, "GPUS", at + "/gpus", 2)
                .money(report, "COST", at + "/cost");
    }

    /** Returns the rows of {@code /usage/report} and their totals. */
    public static Table hours(JsonNode report, boolean byRole) {
        var rows = new ArrayList<>(Json.elements(report.path("items")));
        rows.add(report.path("totals").<ObjectNode>deepCopy().put(byRole ? "role" : "workload", "TOTAL"));
        var table = new UsageTables()
                .names(byRole)
                .number("CPU-H", "/allocated/cpus", 3)
                .unlessZero(rows, "REVOCABLE", "/revocable/cpus", 3)
                .number("USED", "/used/cpus", 3)
                .number("MEM GIB-H", "/allocated/mem", 3)
                .number("USED", "/used/mem", 3)
                .column("MEASURED %", row -> decimal(100 * row.path("coverage").asDouble(), 0))
                .unlessZero(rows, "DISK GIB-H", "/allocated/disk", 3)
                .unlessZero(rows, "GPU-H", "/allocated/gpus", 3);
        return table.money(report, "COST", "/cost")
                .money(report, "IDLE", "/idleCost")
                .fill(rows);
    }

    /** Returns the rows of {@code /usage/oversized}. */
    public static Table oversized(JsonNode report) {
        return new UsageTables()
                .names(false)
                .number("CPUS", "/requested/cpus", 2)
                .number("PEAK", "/peak/cpus", 2)
                .number("SUGGESTED", "/suggested/cpus", 2)
                .number("MIB", "/requested/mem", 0)
                .number("PEAK", "/peak/mem", 0)
                .number("SUGGESTED", "/suggested/mem", 0)
                .number("SAVES CPU-H", "/saved/cpus", 3)
                .number("GIB-H", "/saved/mem", 3)
                .money(report, "COST", "/savedCost")
                .fill(Json.elements(report.path("items")));
    }

    private UsageTables names(boolean roleOnly) {
        if (!roleOnly) {
            column(
                            "WORKLOAD",
                            row -> (row.path("workload").asText() + " "
                                            + row.path("part").asText())
                                    .strip())
                    .text("KIND", "/kind");
        }
        return text("ROLE", "/role");
    }

    private UsageTables money(JsonNode report, String title, String pointer) {
        // The savings of a short period would round to zero.
        int decimals = report.at("/separate/cost").asDouble(1) < 1 ? 4 : 2;
        return report.has("prices")
                ? number((title + " " + report.at("/prices/currency").asText()).strip(), pointer, decimals)
                : this;
    }

    private UsageTables unlessZero(List<JsonNode> rows, String title, String pointer, int decimals) {
        return rows.stream().anyMatch(row -> row.at(pointer).asDouble() > 0) ? number(title, pointer, decimals) : this;
    }

    private UsageTables number(String title, String pointer, int decimals) {
        return column(
                title,
                row -> row.at(pointer).isNumber() ? decimal(row.at(pointer).asDouble(), decimals) : "");
    }

    private UsageTables text(String title, String pointer) {
        return column(title, row -> row.at(pointer).asText());
    }

    private UsageTables column(String title, Function<JsonNode, String> cell) {
        titles.add(title);
        cells.add(cell);
        return this;
    }

    private Table fill(List<JsonNode> rows) {
        var table = new Table(titles.toArray(String[]::new));
        rows.forEach(
                row -> table.row(cells.stream().map(cell -> cell.apply(row)).toArray(String[]::new)));
        return table;
    }

    public static String decimal(double value, int decimals) {
        return BigDecimal.valueOf(value)
                .setScale(decimals, RoundingMode.HALF_UP)
                .toPlainString();
    }
}
