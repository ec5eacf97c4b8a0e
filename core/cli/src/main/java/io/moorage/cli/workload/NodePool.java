package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.Locale;

/** A workload of the kind {@code pool}, which has machines in place of tasks. */
final class NodePool extends WorkloadReport {
    private NodePool(WorkloadReport report) {
        super(report.client(), report.json());
    }

    /** Returns the workload as a pool if it is one, or else unchanged. */
    static Workload orOther(Workload workload) {
        return workload instanceof WorkloadReport report && report.kind().equals("pool")
                ? new NodePool(report)
                : workload;
    }

    @Override
    public void describe(Verb verb) {
        var machines = client().master()
                .get("/moorage/v1/pools/machines?pool=" + MasterClient.query(id()))
                .orFail(
                        "Cannot list the machines of '%s'.".formatted(label()),
                        "Check the plugins with 'moor plugin list'.")
                .json()
                .path("machines");
        ((ObjectNode) json()).set("machines", machines);
        super.describe(verb);
        if (!machines.isEmpty()) {
            verb.say(table(verb, machines));
        }
    }

    /** Removes the pool at once if its provider cannot list machines. Returns whether it did; otherwise the pool is stopping. */
    boolean abandon(Verb verb) {
        var path = MasterClient.path("/moorage/v1/workloads", kind(), id()) + "?force=true";
        var response = client().master()
                .delete(path)
                .orFail(
                        "Cannot remove '%s'.".formatted(label()),
                        "Inspect it with 'moor describe %s'.".formatted(label()));
        if (client().find(id()).isPresent()) {
            return false;
        }
        verb.answer(response.json());
        verb.say("Removed %s. Check at the provider that none of its machines is left.".formatted(label()));
        return true;
    }

    private Table table(Verb verb, JsonNode machines) {
        var agentName = new Agents(client().master()).names();
        var table = new Table("MACHINE", "TYPE", "STATE", "AGENT", "PROVIDER ID", "PRICE/H", "REQUESTED", "KEPT BY");
        for (var machine : Json.elements(machines)) {
            table.row(
                    machine.path("id").asText(),
                    machine.path("type").asText(""),
                    machine.path("state").asText().toLowerCase(Locale.ROOT),
                    machine.hasNonNull("agentId")
                            ? agentName.apply(machine.path("agentId").asText())
                            : "",
                    machine.path("providerId").asText(""),
                    machine.path("pricePerHour").asText(""),
                    verb.ago(machine.path("since")),
                    String.join("; ", Json.texts(machine.path("keptBy"))));
        }
        return table;
    }
}
