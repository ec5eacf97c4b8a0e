package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.KindClient;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cost of rented machines, with a row for each pool and role. A row without a role is time that no task used. */
record MachineCosts(List<JsonNode> rows) {
    static final MachineCosts NONE = new MachineCosts(List.of());

    /** Where a spreadsheet would find a formula. In many locales a cell also starts after a semicolon. */
    private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[\\p{Z}\"]*[-=+@＝＋－＠])");

    /** Reads the costs in the period of a usage report. Unless it is empty, {@code role} selects a role and its sub-roles. */
    static MachineCosts read(MasterClient master, JsonNode report, String role) {
        var view = "costs&from=%s&to=%s"
                .formatted(
                        MasterClient.query(report.path("from").asText()),
                        MasterClient.query(report.path("to").asText()));
        return new MachineCosts(KindClient.all(master, loading -> {}).stream()
                .map(kind -> kind.view("", view))
                // A plugin from an earlier release has no such view.
                .filter(answer -> !answer.invalid())
                .map(answer -> answer.orFail(
                        "Cannot read the cost of rented machines.", "Check the plugins with 'moor plugin list'."))
                .flatMap(answer -> answer.json().path("rows").valueStream())
                .filter(row -> role.isEmpty() || (row.path("role").asText("") + "/").startsWith(role + "/"))
                .toList());
    }

    ArrayNode json() {
        return Json.object().arrayNode().addAll(rows);
    }

    Table table() {
        var table = new Table("POOL", "ROLE", "MACHINE-H", "COST", "PROVIDER");
        for (var row : rows) {
            table.row(
                    row.path("workload").asText(),
                    row.path("role").asText("(unused)"),
                    UsageTables.decimal(row.path("machineHours").asDouble(), 3),
                    UsageTables.decimal(row.path("cost").asDouble(), 4),
                    row.path("provider").asText(""));
        }
        var byProvider = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> row.path("provider").asText("(unknown)"), TreeMap::new, Collectors.toList()));
        if (byProvider.size() > 1) {
            byProvider.forEach((provider, own) -> new MachineCosts(own).addSum(table, "SUBTOTAL", provider));
        }
        addSum(table, "TOTAL", "");
        return table;
    }

    private void addSum(Table table, String title, String provider) {
        table.row(
                title, "", UsageTables.decimal(sum("machineHours"), 3), UsageTables.decimal(sum("cost"), 4), provider);
    }

    Stream<String> csvLines() {
        return Stream.concat(
                Stream.of("pool,role,machineHours,cost"),
                rows.stream()
                        .map(row -> String.join(
                                ",",
                                quoted(row.path("workload").asText()),
                                quoted(row.path("role").asText("")),
                                UsageTables.decimal(row.path("machineHours").asDouble(), 6),
                                UsageTables.decimal(row.path("cost").asDouble(), 6))));
    }

    private double sum(String field) {
        return rows.stream().mapToDouble(row -> row.path(field).asDouble()).sum();
    }

    private static String quoted(String text) {
        return text.isEmpty()
                ? ""
                : '"' + FORMULA.matcher(text).replaceAll("$1'").replace("\"", "\"\"") + '"';
    }
}
