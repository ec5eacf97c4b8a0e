package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.KindScheduler;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which requests reach a kind without the launch policy. */
@Timeout(120)
class AdmittedWorkTest {
    private static final String SENDER = SchedulerDescription.WORKLOADS_PATH + "/sender";
    private static final String RUNNER = SchedulerDescription.WORKLOADS_PATH + "/runner";
    private static final String HEADER = IoCall.CallKind.ADMITTED_HEADER;

    private final BlockingQueue<Requester> callers = new LinkedBlockingQueue<>();

    @TempDir
    private Path data;

    @Test
    void shouldOmitThePolicyOnlyForATrustedPluginThatSendsTheHeader() throws Exception {
        try (var master = start()) {
            var ops = Asker.basic(master, "ops");
            var rules = new JsonObject().put("launchPolicy", "{\"roles\": {\"shop\": {}}}");
            assertThat(ops.ask("POST", "/moorage/v1/rules", rules.encode()).statusCode())
                    .isEqualTo(200);
            var token = ops.ask(
                    "POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"ttlSeconds\":600,\"roles\":[\"shop\"]}");
            var team = Asker.bearer(master, new JsonObject(token.body()).getString("token"));

            var direct = callerOf(team, RUNNER);
            var relayed = callerOf(team, SENDER);
            var admitted = callerOf(team, SENDER + "?admitted=true");

            assertThat(direct.policy()).isNotEqualTo(LaunchPolicy.NONE);
            assertThat(relayed.policy()).isEqualTo(direct.policy());
            assertThat(admitted.policy()).isEqualTo(LaunchPolicy.NONE);
            assertThat(List.of(direct, relayed, admitted)).allMatch(Requester::confined);
        }
    }

    /** Sends a client's request that has the header, and returns the caller that the runner gets. */
    private Requester callerOf(Asker client, String path) throws InterruptedException {
        var response = client.master().send(client.request("PUT", path, "{}").header(HEADER, "true"));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        var caller = callers.poll(30, TimeUnit.SECONDS);
        assertThat(caller).isNotNull();
        return caller;
    }

    private RunningMaster start() throws IOException {
        return RunningMaster.start(
                RunningMaster.config(data, Map.of("sender", new Kind("sender"), "runner", new Kind("runner")))
                        .asking(IdentityConfig.asking(Credentials.parse("ops opssecret"), Acls.NONE)));
    }

    /** The sender passes each submission to the runner, which records its caller. */
    private final class Kind implements SchedulerFactory {
        private final String name;

        Kind(String name) {
            this.name = name;
        }

        @Override
        public SchedulerDescription describe() {
            return KindScheduler.describeKind(name).withTenancy();
        }

        @Override
        public Scheduler create(Start start) {
            return new TurnScheduler() {
                @Override
                protected Response answer(Turn turn, Request request) {
                    if (request.method().equals("PUT") && request.path().equals(RUNNER)) {
                        callers.add(request.caller());
                    } else if (request.method().equals("PUT")) {
                        Map<String, String> headers =
                                request.query().containsKey("admitted") ? Map.of(HEADER, "true") : Map.of();
                        var caller = Requester.of(request.caller().roles(), LaunchPolicy.NONE);
                        turn.io(new IoCall.CallKind(
                                "1", new Request("PUT", RUNNER, Map.of(), headers, Blob.EMPTY, caller)));
                    }
                    return Answer.empty(204);
                }

                @Override
                protected void on(Turn turn, SchedulerEvent event) {}

                @Override
                protected Response failure() {
                    return Answer.empty(500);
                }

                @Override
                protected void settle(Turn turn) {}
            };
        }
    }
}
