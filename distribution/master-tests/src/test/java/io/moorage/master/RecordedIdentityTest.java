package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Recordings;
import io.moorage.wire.Recordings.Exchange;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is let in and what they may is answered as a real Mesos did, request by request, in the order in which they were recorded. */
class RecordedIdentityTest {
    private static final Path FOLDER = Path.of("src/test/resources/mesos-traces");

    /** Where ours says otherwise, each with its reason. Whatever else answers less than 400 is compared by its status alone. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            "35-get-no-credentials_help", "there is no page of help at this path",
            "41-get-no-credentials_system_stats_json", "the machine is not told of to everybody",
            "42-get-no-credentials_processes_", "there are no libprocess processes",
            "43-get-no-credentials_nope", "a path that nobody answers gets 404 with a sentence in JSON",
            "51-operator-subscribe-ops", "a stream, which is tested where streams are");

    private static final Set<String> COMPARED_WHOLE = Set.of(
            "28-operator-get_frameworks-none",
            "30-operator-get_roles-none",
            "32-operator-get_quota-none",
            "45-get_master_frameworks-none",
            "46-get_roles-none");

    @TempDir
    private Path data;

    private final Map<String, String> ours = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();

    private String translated(String text) {
        for (var entry : ours.entrySet()) {
            text = text.replace(entry.getKey(), entry.getValue());
        }
        return text;
    }

    private static String step(Exchange exchange) {
        var place = exchange.place();
        return place.substring(place.indexOf('/') + 1).replace(".request.txt", "");
    }

    private static int status(Exchange exchange) {
        return Integer.parseInt(exchange.response().start().split(" ", 3)[1]);
    }

    private void check(RunningMaster master, Exchange exchange) {
        var step = step(exchange);
        if (DIFFERENCES.containsKey(step)) {
            return;
        }
        var answer = send(master, exchange);
        same(step, "status", String.valueOf(status(exchange)), String.valueOf(answer.statusCode()));
        for (var header : List.of("www-authenticate", "content-type")) {
            if (status(exchange) >= 400) {
                same(
                        step,
                        header,
                        exchange.response().headers().getOrDefault(header, ""),
                        answer.headers().firstValue(header).orElse(""));
            }
        }
        if (status(exchange) >= 400 || COMPARED_WHOLE.contains(step)) {
            same(step, "body", translated(exchange.answer().toUtf8()), answer.body());
        }
    }

    private void same(String step, String what, String theirs, String mine) {
        if (!theirs.equals(mine)) {
            wrong.add("%s, %s:%n  Mesos: %s%n  ours:  %s".formatted(step, what, theirs, mine));
        }
    }

    private HttpResponse<String> send(RunningMaster master, Exchange exchange) {
        var line = exchange.request().start().split(" ", 3);
        var request = HttpRequest.newBuilder(master.uri(line[1]));
        exchange.request().headers().forEach((name, value) -> {
            if (List.of("content-type", "accept", "mesos-stream-id", "authorization")
                    .contains(name)) {
                request.header(name, translated(value));
            }
        });
        return master.send(request.method(
                line[0],
                HttpRequest.BodyPublishers.ofString(translated(exchange.body().toUtf8()))));
    }

    /** Opens a recorded stream, whose framework and stream have other ids here. */
    private MesosFramework open(RunningMaster master, Exchange exchange) {
        var framework = MesosFramework.subscribe(
                master.port(),
                Encoding.JSON,
                exchange.body().toUtf8(),
                exchange.request().headers().get("authorization"));
        var recorded = exchange.answer().toUtf8();
        var begin = recorded.indexOf("{\"type\":\"SUBSCRIBED\"");
        var subscribed = new JsonObject(recorded.substring(
                        begin, recorded.indexOf('\n', begin) < 0 ? recorded.length() : recorded.indexOf('\n', begin))
                .strip());
        ours.put(
                subscribed
                        .getJsonObject("subscribed")
                        .getJsonObject("framework_id")
                        .getString("value"),
                framework.awaitId());
        ours.put(exchange.response().headers().get("mesos-stream-id"), framework.streamId());
        return framework;
    }

    /** The next event of each of these types, in whichever order they come. */
    private static Map<String, Message> heard(MesosFramework framework, String... types) {
        var heard = new HashMap<String, Message>();
        while (!heard.keySet().containsAll(List.of(types))) {
            try {
                var event = framework.heard.poll(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                assertThat(event)
                        .as("events that are to come besides %s", heard.keySet())
                        .isNotNull();
                heard.putIfAbsent(event.text("type").orElse(""), event);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        return heard;
    }

    private void agent(FakeAgent agent, String recordedAgent, String recordedPlace) {
        ours.put(recordedAgent, agent.agentId.orElseThrow().value());
        ours.put(recordedPlace, "slave(1)@127.0.0.1:1 (host1)");
    }

    @Test
    void shouldAskWhoSomebodyIsAsMesosDid() throws IOException {
        // given
        try (var master = Asker.start(data, Acls.NONE, "fw", "fw2", "ops");
                var agent = FakeAgent.registered(master.port(), "host1", Asker.OF_AGENT)) {
            var streams = new ArrayList<MesosFramework>();
            agent(agent, "ccfa1ec5-ce77-4e1b-8723-3b99c1428095-S0", "slave(1)@127.0.0.1:16441 (localhost)");

            // when
            for (var exchange :
                    Recordings.exchanges(FOLDER.resolve("auth-01-basic")).toList()) {
                if (Set.of("10-subscribe-no-principal-in-info", "11-subscribe-principal-equal")
                        .contains(step(exchange))) {
                    streams.add(open(master, exchange));
                } else {
                    check(master, exchange);
                }
            }

            // then
            assertThat(wrong).isEmpty();
            streams.forEach(MesosFramework::close);
        }
    }

    @Test
    void shouldJudgeWhatSomebodyMayAsMesosDid() throws IOException {
        // given
        var acls = Acls.parse(Files.readString(FOLDER.resolve("auth-02-acls/acls.json")));
        try (var master = Asker.start(data, acls, "fw", "ops", "none");
                var agent = FakeAgent.registered(master.port(), "host1", Asker.OF_AGENT)) {
            agent(agent, "7006fca1-a26b-458d-84a3-a402249900a4-S0", "none");
            var exchanges = Recordings.exchanges(FOLDER.resolve("auth-02-acls")).toList();

            // when: two are told in their stream that they may not, a third is let in
            for (var exchange : exchanges.subList(0, 2)) {
                var refused = MesosFramework.subscribe(
                        master.port(),
                        Encoding.JSON,
                        exchange.body().toUtf8(),
                        exchange.request().headers().get("authorization"));
                same(
                        step(exchange),
                        "event",
                        exchange.answer().toUtf8().lines().toList().get(2),
                        refused.await("ERROR").toString());
                refused.close();
            }
            var framework = open(master, exchanges.get(2));

            // when: it asks for more than it may
            var offer = MesosFramework.value(framework.awaitOffer(), "id");
            ours.put("7006fca1-a26b-458d-84a3-a402249900a4-O0", offer);
            check(master, exchanges.get(3));
            var told = heard(framework, "UPDATE", "OFFERS");
            var status = told.get("UPDATE")
                    .message("update")
                    .orElseThrow()
                    .message("status")
                    .orElseThrow();
            same(
                    "04",
                    "reason",
                    "REASON_TASK_UNAUTHORIZED",
                    status.text("reason").orElse(""));
            same(
                    "04",
                    "message",
                    translated(
                            "Principal 'fw' no authorized to launch task as-nobody of framework 7006fca1-a26b-458d-84a3-a402249900a4-0000 under user 'nobody'"),
                    status.text("message").orElse(""));
            ours.put(
                    "7006fca1-a26b-458d-84a3-a402249900a4-O1",
                    MesosFramework.value(
                            told.get("OFFERS")
                                    .message("offers")
                                    .orElseThrow()
                                    .messages("offers")
                                    .getFirst(),
                            "id"));
            check(master, exchanges.get(4));
            same(
                    "05",
                    "event",
                    "Principal 'fw' no authorized to perform action RESERVE_RESOURCES on object {\"value\":\"ok\",\"resource\":{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1.0},\"allocation_info\":{\"role\":\"ok\"},\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"ok\",\"principal\":\"fw\"}]}}",
                    framework
                            .await("UPDATE_OPERATION_STATUS")
                            .message("update_operation_status")
                            .orElseThrow()
                            .message("status")
                            .orElseThrow()
                            .text("message")
                            .orElse(""));
            exchanges.stream().skip(5).forEach(exchange -> check(master, exchange));

            // then
            assertThat(wrong).isEmpty();
            framework.close();
        }
    }
}
