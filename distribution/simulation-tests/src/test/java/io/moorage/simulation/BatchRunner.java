package io.moorage.simulation;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import java.util.Optional;
import java.util.stream.Collectors;

/** Connects the test host of the cron framework to one of the batch framework, which runs its schedules. */
final class BatchRunner {
    private BatchRunner() {}

    /** Returns a new host of the batch framework, which serves the other's requests. */
    static SchedulerHost of(SchedulerHost cron, LaunchPolicy policy) {
        var batch = new SchedulerHost(new BatchSchedulerFactory(), 2);
        cron.io().serveKinds(request -> Optional.of(send(batch, request, policy)));
        return batch;
    }

    /** Adds the launch policy as the master does. */
    static Response send(SchedulerHost batch, Request request, LaunchPolicy policy) {
        var query = request.query().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue().getFirst())
                .collect(Collectors.joining("&"));
        var caller = request.caller();
        boolean admitted = request.headers().containsKey(IoCall.CallKind.ADMITTED_HEADER);
        batch.actAs(new Requester(
                caller.principal(), caller.roles(), admitted ? LaunchPolicy.NONE : policy, caller.users()));
        var response = batch.requestExactly(
                request.method(), request.path() + "?" + query, request.body().toUtf8());
        batch.actAs(Requester.UNRESTRICTED);
        return response;
    }
}
