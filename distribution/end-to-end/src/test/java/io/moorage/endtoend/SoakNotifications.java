package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Submits jobs that succeed or fail. Each must send the matching notification, and a repeated one must have the same ID. */
final class SoakNotifications implements SoakActivity {
    private static final int PORT = 8099;
    static final String URL = "http://%s:%d".formatted(MultiHostCluster.GATEWAY, PORT);

    /** Prints the job, event and ID of each notification. It rejects each once, so that faults meet undelivered ones. */
    private static final String RECEIVER = """
            import http.server, json
            seen = set()
            class Receiver(http.server.BaseHTTPRequestHandler):
                def do_POST(self):
                    body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                    accepted = body["id"] in seen
                    seen.add(body["id"])
                    if accepted:
                        print("{workload} {event} {id}\\n".format(**body), end="", flush=True)
                    self.send_response(204 if accepted else 503)
                    self.end_headers()
            http.server.ThreadingHTTPServer(("%s", %d), Receiver).serve_forever()
            """.formatted(MultiHostCluster.GATEWAY, PORT);

    private final TestHost team;
    private final ClusterApi api;
    private final Path file;
    /** The event that each job must send. */
    private final Map<String, String> expected = new ConcurrentHashMap<>();

    private int checked;

    SoakNotifications(TestHost team, ClusterApi api, Path file) throws IOException {
        this.team = team;
        this.api = api;
        this.file = Files.createFile(file);
    }

    /** The receiver is killed with its host. */
    @Override
    public void start() throws IOException {
        team.with("RECEIVER", RECEIVER).start("receiver", "/usr/bin/python3 -c \"$RECEIVER\" >>" + file);
        step();
    }

    @Override
    public void step() {
        var id = "notifying" + expected.size();
        boolean succeeds = expected.size() % 2 == 0;
        api.submit(id, """
                "array": 1, "cpus": 0.1, "mem": 32, "command": "%b", "retry": {"attempts": %d}, "notify": {"url": "%s"}
                """.formatted(succeeds, succeeds ? 3 : 1, URL));
        expected.put(id, succeeds ? "success" : "failure");
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(9);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        var due = Map.copyOf(expected);
        var received = Outages.AWAIT_LONG.until(
                "%d jobs send a notification".formatted(due.size()),
                this::received,
                byJob -> byJob.keySet().containsAll(due.keySet()));
        due.forEach((id, event) ->
                assertThat(received.get(id)).singleElement().asString().startsWith(id + " " + event + " "));
        checked = due.size();
    }

    private Map<String, List<String>> received() throws IOException {
        return Files.readAllLines(file).stream()
                .distinct()
                .collect(Collectors.groupingBy(line -> line.split(" ", -1)[0]));
    }

    @Override
    public String summary() {
        return checked + " notifications";
    }
}
