package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options and the request that {@code top} and {@code usage} share. */
public abstract class UsageQueryVerb extends AskingVerb {
    @Option(names = "--role", paramLabel = "ROLE", description = "only this role and its sub-roles")
    private String role = "";

    @Option(
            names = "--workload",
            paramLabel = "ID",
            description = "only this workload, such as /shop/web, or KIND:ID with its parts, such as application:shop")
    private String workload = "";

    @Option(names = "--limit", paramLabel = "N", description = "rows to show (default: ${DEFAULT-VALUE}, at most 500)")
    private int limit = 50;

    @Option(names = "--json", description = "the same as --output json")
    private boolean json;

    protected UsageQueryVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean json() {
        return json || super.json();
    }

    protected Answer request(MasterClient master, String route, Map<String, String> parameters) {
        var all = new TreeMap<>(parameters);
        all.putAll(Map.of("role", role, "limit", Integer.toString(limit)));
        all.put(workload.matches("[a-z][a-z0-9-]*:.+") ? "owner" : "workload", workload);
        var query = all.entrySet().stream()
                .filter(parameter -> !parameter.getValue().isEmpty())
                .map(parameter -> parameter.getKey() + "=" + MasterClient.query(parameter.getValue()))
                .collect(Collectors.joining("&"));
        var response = master.get("/moorage/v1/usage/" + route + "?" + query);
        if (response.status() == 400) {
            throw FailedException.usage("Cannot read usage.", response.reason(), "See --help for the options.");
        }
        return response.orFail(
                "Cannot read usage.",
                response.notFound() ? "List the workloads with 'moor ps'." : "Check the cluster with 'moor doctor'.");
    }

    String role() {
        return role;
    }

    boolean selectsWorkload() {
        return !workload.isEmpty();
    }

    protected void sayIfTruncated(JsonNode page) {
        if (page.path("total").asInt() > page.path("items").size()) {
            say("Showing %d of %d rows. Use --limit to see more."
                    .formatted(page.path("items").size(), page.path("total").asInt()));
        }
    }
}
