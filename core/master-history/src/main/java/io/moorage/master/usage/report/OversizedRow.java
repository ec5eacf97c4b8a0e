package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.master.server.Csv;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.protocol.RightSize;
import io.moorage.workload.list.Listing;
import java.util.Optional;

/** A workload whose tasks request much more than any of them used, and a size that would have been enough. */
record OversizedRow(RowName name, Usage usage, Quantities suggested, Optional<Prices> prices) {
    static final Listing<OversizedRow> LISTING = RowName.listing("-savedCost", OversizedRow::name)
            .sort("savedCost", row -> HoursRow.rank(row.saved(), row.prices))
            .sort("savedCpus", row -> row.saved().cpus())
            .sort("savedMem", row -> row.saved().mem());

    static final Csv CSV = new Csv()
            .column("from", "/from")
            .column("to", "/to")
            .column("role", "/role")
            .column("kind", "/kind")
            .column("workload", "/workload")
            .column("part", "/part")
            .column("measured_task_hours", "/measuredHours")
            .column("cpus_requested", "/requested/cpus")
            .column("cpus_mean", "/mean/cpus")
            .column("cpus_peak", "/peak/cpus")
            .column("cpus_suggested", "/suggested/cpus")
            .column("mem_mib_requested", "/requested/mem")
            .column("mem_mib_mean", "/mean/mem")
            .column("mem_mib_peak", "/peak/mem")
            .column("mem_mib_suggested", "/suggested/mem")
            .column("cpu_hours_saved", "/saved/cpus")
            .column("mem_gib_hours_saved", "/saved/mem")
            .column("cost_saved", "/savedCost")
            .column("currency", "/prices/currency");

    /** Returns the row if the workload was measured for long enough and is oversized. */
    static Optional<OversizedRow> of(RowName name, Usage usage, Optional<Prices> prices) {
        if (name.kind().isEmpty() || !RightSize.isKnown(usage.measuredSeconds(), usage.coverage())) {
            return Optional.empty();
        }
        var request = usage.request();
        var suggested = new Quantities(
                RightSize.cpus(request.cpus(), usage.peak().cpus()),
                RightSize.mem(request.mem(), usage.peak().mem()),
                request.disk(),
                request.gpus());
        return suggested.equals(request)
                ? Optional.empty()
                : Optional.of(new OversizedRow(name, usage, suggested, prices));
    }

    ObjectNode json() {
        var json = name.json()
                .put("part", name.part())
                .put("measuredHours", UsageJson.rounded(usage.measuredSeconds() / 3600));
        json.set("requested", UsageJson.measurable(usage.request()));
        json.set("mean", UsageJson.measurable(usage.used().times(1 / usage.measuredSeconds())));
        json.set("peak", UsageJson.measurable(usage.peak()));
        json.set("suggested", UsageJson.measurable(suggested));
        json.set("saved", UsageJson.measurable(saved().toHours()));
        prices.ifPresent(known -> json.put("savedCost", UsageJson.rounded(known.cost(saved()))));
        return json;
    }

    private Quantities saved() {
        return usage.request().plus(suggested.times(-1)).times(usage.taskSeconds());
    }
}
