package io.moorage.benchmarks.servers;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares a tenant's list of apps with the unfiltered one, in the service framework's callback. */
public record TenantListBenchmark(Report report, int apps, int tenants) {
    private static final int WARM_UP_ROUNDS = 20;
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    public void measure(int rounds) {
        var scheduler = new ServiceSchedulerFactory()
                .create(new Start(
                        new Incarnation(new Epoch(new ClusterId("bench"), 1), 1), new TreeMap<>(), NOW, 1, Map.of()));
        for (int i = 0; i < apps; i++) {
            send(
                    scheduler,
                    tenant("teams/t" + i % tenants),
                    "POST",
                    "{\"id\":\"app-%d\",\"cmd\":\"true\",\"instances\":0}".formatted(i));
            report.progress("apps", i + 1, apps);
        }
        var cases = List.of(
                new Case("unfiltered", "list without a filter", Requester.UNRESTRICTED, new Figures()),
                new Case("oneTenant", "list of one tenant", tenant("teams/t0"), new Figures()),
                new Case("allTenants", "list of a tenant that owns every app", tenant("teams"), new Figures()));
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (var each : cases) {
                long start = System.nanoTime();
                send(scheduler, each.caller(), "GET", "");
                if (round >= 0) {
                    each.times().add(System.nanoTime() - start);
                }
            }
        }
        cases.forEach(each -> report.latency(each.field(), each.title(), each.times()));
    }

    private record Case(String field, String title, Requester caller, Figures times) {}

    private static Requester tenant(String role) {
        return Requester.of(List.of(new Role(role)), LaunchPolicy.NONE);
    }

    private static void send(Scheduler scheduler, Requester caller, String method, String body) {
        var request = new Request(method, "/v2/apps", Map.of(), Map.of(), Blob.utf8(body), caller);
        for (var call : scheduler
                .on(new Delivery(NOW, body.hashCode(), new SchedulerEvent.Requested(new RequestId(1), request)))
                .calls()) {
            if (call instanceof SchedulerCall.Respond respond
                    && respond.response().status() >= 400) {
                throw new IllegalStateException(respond.response().body().toUtf8());
            }
        }
    }
}
