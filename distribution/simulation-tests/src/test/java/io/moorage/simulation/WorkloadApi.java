package io.moorage.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;

/** The three APIs, each managing one workload named {@code w}. */
enum WorkloadApi {
    SERVICE,
    CRON,
    BATCH;

    SchedulerHost start() {
        return new SchedulerHost(factory(), 1);
    }

    SchedulerFactory factory() {
        return switch (this) {
            case SERVICE -> new ServiceSchedulerFactory();
            case CRON -> new CronSchedulerFactory();
            case BATCH -> new BatchSchedulerFactory();
        };
    }

    /** Submits the workload with additional fields, and asks for that many tasks at once. */
    Response submit(SchedulerHost host, int tasks, String fields) {
        var rest = ",'cpus':0.1,'mem':8,'disk':1," + fields + "}";
        return switch (this) {
            case SERVICE -> host.request("POST", "/v2/apps", "{'id':'w','cmd':'run it','instances':" + tasks + rest);
            case BATCH ->
                host.request("POST", "/moorage/v1/batch", "{'id':'w','command':'run it','array':" + tasks + rest);
            case CRON -> {
                var response = host.request(
                        "POST",
                        "/v1/scheduler/iso8601",
                        "{'name':'w','command':'run it','schedule':'R0//PT1H','concurrent':true" + rest);
                for (int i = 0; i < tasks; i++) {
                    host.request("PUT", "/v1/scheduler/job/w", "");
                }
                yield response;
            }
        };
    }

    JsonNode definition(SchedulerHost host) {
        return switch (this) {
            case SERVICE -> host.get("/v2/apps/w").path("app");
            case CRON -> host.get("/v1/scheduler/job/w");
            case BATCH -> host.get("/moorage/v1/batch/w").path("definition");
        };
    }

    String syntax(String marathon, String chronos) {
        return this == CRON ? chronos : marathon;
    }
}
