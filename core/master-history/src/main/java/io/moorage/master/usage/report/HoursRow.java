package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.master.server.Csv;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.workload.list.Listing;
import java.util.Optional;

/** The resource-hours and the cost of a role or workload. */
record HoursRow(RowName name, Usage usage, Optional<Prices> prices) {
    static final Listing<HoursRow> LISTING = RowName.listing("-cost", HoursRow::name)
            .sort("cost", row -> rank(row.usage.allocated(), row.prices))
            .sort("idleCost", row -> rank(row.idle(), row.prices))
            .sort("cpus", row -> row.usage.allocated().cpus())
            .sort("mem", row -> row.usage.allocated().mem())
            .sort("disk", row -> row.usage.allocated().disk())
            .sort("gpus", row -> row.usage.allocated().gpus())
            .sort("usedCpus", row -> row.usage.used().cpus())
            .sort("usedMem", row -> row.usage.used().mem())
            .sort("coverage", row -> row.usage.coverage());

    static final Csv CSV = new Csv()
            .column("from", "/from")
            .column("to", "/to")
            .column("role", "/role")
            .column("kind", "/kind")
            .column("workload", "/workload")
            .column("task_hours", "/taskHours")
            .column("cpu_hours_allocated", "/allocated/cpus")
            .column("cpu_hours_measured", "/measured/cpus")
            .column("cpu_hours_used", "/used/cpus")
            .column("mem_gib_hours_allocated", "/allocated/mem")
            .column("mem_gib_hours_measured", "/measured/mem")
            .column("mem_gib_hours_used", "/used/mem")
            .column("disk_gib_hours_allocated", "/allocated/disk")
            .column("gpu_hours_allocated", "/allocated/gpus")
            .column("cost", "/cost")
            .column("idle_cost", "/idleCost")
            .column("currency", "/prices/currency");

    /** Returns the cost, or without prices a number that orders amounts similarly. */
    static double rank(Quantities resourceSeconds, Optional<Prices> prices) {
        return prices.map(known -> known.cost(resourceSeconds)).orElseGet(resourceSeconds::weight);
    }

    ObjectNode json() {
        var json = name.json()
                .put("taskHours", UsageJson.rounded(usage.taskSeconds() / 3600))
                .put("coverage", UsageJson.rounded(usage.coverage()));
        json.set("allocated", UsageJson.all(usage.allocated().toHours()));
        json.set("revocable", UsageJson.all(usage.revocable().toHours()));
        json.set("measured", UsageJson.measurable(usage.measured().toHours()));
        prices.ifPresent(known -> json.put("cost", UsageJson.rounded(known.cost(usage.allocated()))));
        if (!usage.unmeasured()) {
            json.set("used", UsageJson.measurable(usage.used().toHours()));
            prices.ifPresent(known -> json.put("idleCost", UsageJson.rounded(known.cost(idle()))));
        }
        return json;
    }

    /** Only measured time can be known to be idle. */
    private Quantities idle() {
        return new Quantities(usage.measured().cpus(), usage.measured().mem(), 0, 0).minusUpTo(usage.used());
    }
}
