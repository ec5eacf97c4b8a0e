package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.trust.ClusterSecret;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.KindScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plugin's requests to the native API for a user. */
@Timeout(120)
class ApiCallsTest {
    private static final Requester ANN =
            new Requester(Optional.of("ann"), List.of(new Role("red")), LaunchPolicy.NONE, UserAcl.ANY);
    private static final String SECRET = "{\"value\": \"x\"}";

    @TempDir
    private Path data;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveTheRightsOfTheUserButNoneOverTheCluster(boolean tls) throws Exception {
        // given
        var anybody = Requester.UNRESTRICTED;
        var sender = new Sender(List.of(
                call("own", ANN, "PUT", "secrets/db/password", Map.of("role", List.of("red")), SECRET),
                call("foreign", ANN, "PUT", "secrets/db/password", Map.of("role", List.of("blue")), SECRET),
                call("limits", ANN, "GET", "bundle-limits", Map.of(), ""),
                call("kind", ANN, "GET", "workloads/sender/one", Map.of(), ""),
                call("unknown", ANN, "GET", "workloads/other/a b?c", Map.of(), ""),
                call("fit", ANN, "GET", "explain/fit", Map.of("cpus", List.of("0.5")), ""),
                call("token", anybody, "POST", "tokens", Map.of(), "{\"principal\": \"eve\", \"ttlSeconds\": 60}"),
                call("quota", anybody, "DELETE", "quota/red", Map.of(), ""),
                call("rules", anybody, "GET", "rules", Map.of(), ""),
                call("peer", anybody, "GET", "peer/any", Map.of(), "")));
        var config = RunningMaster.config(data.resolve("master"), Map.of("sender", sender));
        if (tls) {
            ClusterSecret.create(data.resolve("secret"));
            config = config.asking(IdentityConfig.OPEN.with(data.resolve("secret")));
        }

        // when
        var master = RunningMaster.start(config);
        try (master) {
            sender.unanswered.await();
        }

        // then
        assertThat(sender.result("own")).startsWith("200 ");
        assertThat(sender.result("foreign")).startsWith("403 ");
        assertThat(sender.result("limits")).contains("\"defaultRole\":\"red\"");
        assertThat(sender.result("kind")).startsWith("200 ").contains("ann");
        assertThat(sender.result("unknown")).startsWith("404 ");
        assertThat(sender.result("fit")).contains("No agents are registered.");
        assertThat(List.of("token", "quota", "rules", "peer"))
                .map(sender::result)
                .allMatch(result -> result.startsWith("403 ") && result.contains("A plugin cannot"));
        assertThat(Files.readAllLines(data.resolve("master/audit.log")))
                .anyMatch(line -> line.contains("\"ann\"") && line.contains("secrets/db/password"));
    }

    @Test
    void shouldCopyListAndRemoveTheSecretsOfTheUsersEnvironments() throws Exception {
        // given
        var preview = Map.of("role", List.of("red/env.shop.pr-7"));
        var staging = Map.of("role", List.of("red/env.shop.staging"));
        var from = "{\"from\": \"red/env.shop.staging\"}";
        var bob = new Requester(Optional.of("bob"), List.of(new Role("blue")), LaunchPolicy.NONE, UserAcl.ANY);
        var sender = new Sender(List.of(
                call("set", ANN, "PUT", "secrets/db/password", staging, SECRET),
                call("foreign", bob, "POST", "secret-copies/db/password", preview, from),
                call("copy", ANN, "POST", "secret-copies/db/password", preview, from),
                call("list", ANN, "GET", "secrets", preview, ""),
                call("remove", ANN, "DELETE", "secrets/db/password", preview, "")));

        // when
        var master = RunningMaster.start(data, Map.of("sender", sender));
        try (master) {
            sender.unanswered.await();
        }

        // then
        assertThat(sender.result("foreign")).startsWith("404 ");
        assertThat(List.of("copy", "list", "remove")).map(sender::result).allMatch(one -> one.startsWith("200 "));
        assertThat(sender.result("list")).contains("db/password");
    }

    @Test
    void shouldRejectPathsThatLeaveTheNativeApi() {
        assertThatIllegalArgumentException().isThrownBy(() -> call("", ANN, "GET", "secrets/../../x", Map.of(), ""));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new IoCall.CallApi("", new Request("GET", "/flags", Map.of(), Map.of(), Blob.EMPTY)));
    }

    private static IoCall.CallApi call(
            String id, Requester caller, String method, String path, Map<String, List<String>> query, String body) {
        return new IoCall.CallApi(
                id, new Request(method, IoCall.CallApi.PATH + path, query, Map.of(), Blob.utf8(body), caller));
    }

    /** Sends its calls in turn once it is subscribed, and again while the master is starting. Its kind responds with the caller. */
    private static final class Sender implements SchedulerFactory {
        private final List<IoCall.CallApi> calls;
        private final Map<String, String> results = new ConcurrentHashMap<>();
        private final CountDownLatch unanswered;

        Sender(List<IoCall.CallApi> calls) {
            this.calls = calls;
            unanswered = new CountDownLatch(calls.size());
        }

        String result(String id) {
            return results.getOrDefault(id, "");
        }

        @Override
        public SchedulerDescription describe() {
            return KindScheduler.describeKind("sender").withTenancy();
        }

        @Override
        public Scheduler create(Start start) {
            return new TurnScheduler() {
                @Override
                protected Response answer(Turn turn, Request request) {
                    return Answer.message(200, request.caller().principal().orElse(""));
                }

                @Override
                protected void on(Turn turn, SchedulerEvent event) {
                    if (event instanceof SchedulerEvent.Subscribed) {
                        sendNext(turn);
                    }
                }

                @Override
                protected void onIoEvent(Turn turn, IoEvent event) {
                    if (event instanceof IoEvent.HttpResponded responded
                            && responded.response().status() == 503) {
                        sendNext(turn);
                        return;
                    }
                    if (event instanceof IoEvent.HttpResponded(var id, var response)) {
                        results.put(
                                id, response.status() + " " + response.body().toUtf8());
                    }
                    unanswered.countDown();
                    sendNext(turn);
                }

                private void sendNext(Turn turn) {
                    calls.stream()
                            .skip(calls.size() - unanswered.getCount())
                            .findFirst()
                            .ifPresent(turn::io);
                }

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
