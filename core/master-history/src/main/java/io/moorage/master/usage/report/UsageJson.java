package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.master.usage.Quantities;
import io.moorage.workload.json.JsonText;

/** The JSON form of amounts. */
final class UsageJson {
    private UsageJson() {}

    static ObjectNode all(Quantities quantities) {
        return measurable(quantities).put("disk", rounded(quantities.disk())).put("gpus", rounded(quantities.gpus()));
    }

    /** Returns the resources whose use agents measure. */
    static ObjectNode measurable(Quantities quantities) {
        return JsonText.object().put("cpus", rounded(quantities.cpus())).put("mem", rounded(quantities.mem()));
    }

    /** Removes the noise of floating-point sums. */
    static double rounded(double value) {
        return Math.rint(value * 1e9) / 1e9;
    }
}
