package io.moorage.master.usage.report;

import io.moorage.api.Resources;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.server.Call;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.api.TaskApi.MeasuredAmounts;

/** Lists the allocated and used resources of the measured tasks that the caller may see. */
record UsageRoute(UsageTable table) {
    private static final double BYTES_PER_MIB = 1024 * 1024;

    TaskApi.TaskUsageList read(Call<?, ?> call) {
        return new TaskApi.TaskUsageList(call.state().agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !task.latest().terminal())
                .flatMap(task -> table.find(task.key()).map(sample -> row(task, sample)).stream())
                .toList());
    }

    private static TaskApi.TaskUsageSample row(LiveTask task, UsageTable.Sample sample) {
        var allocated = task.info().resources().flattened();
        return new TaskApi.TaskUsageSample(
                task.key().taskId().value(),
                task.key().frameworkId().value(),
                task.info().name(),
                task.role().value(),
                task.agentId().value(),
                sample.at(),
                sample.interval(),
                new MeasuredAmounts(allocated.units(Resources.CPUS), allocated.units(Resources.MEM)),
                new MeasuredAmounts(sample.usage().cpus(), sample.usage().memBytes() / BYTES_PER_MIB));
    }
}
