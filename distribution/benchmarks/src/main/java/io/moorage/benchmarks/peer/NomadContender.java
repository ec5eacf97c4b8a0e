package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.Endpoint;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Nomad in dev mode, which keeps its state in memory, with the raw_exec driver. */
final class NomadContender implements Contender {
    private static final int PORT = 4646;
    private static final String FILE = "web.hcl";
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Virtual machines often report no clock speed, without which Nomad places nothing. */
    private static final String CONFIGURATION = """
            disable_update_check = true
            client {
              cpu_total_compute = 10000
              options = { "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean" }
            }
            consul {
              auto_advertise = false
              server_auto_join = false
              client_auto_join = false
            }
            """;

    /** As in Moorage, clients of the API need a token and no certificate. */
    private static final String SECURITY = """
            acl { enabled = true }
            tls {
              http = true
              rpc = true
              verify_server_hostname = true
              ca_file = "nomad-agent-ca.pem"
              cert_file = "global-server-nomad.pem"
              key_file = "global-server-nomad-key.pem"
            }
            """;

    private final String nomad;
    private final Programs programs;
    private final Endpoint api;
    private final HttpClient http;
    private Optional<Process> agent = Optional.empty();
    private boolean bootstrapped;

    NomadContender(String nomad, Path home, boolean tls) throws IOException, InterruptedException {
        this.nomad = nomad;
        var environment = new HashMap<>(Map.of("TMPDIR", home.toString(), "CHECKPOINT_DISABLE", "1"));
        Files.writeString(Files.createDirectories(home).resolve("agent.hcl"), CONFIGURATION + (tls ? SECURITY : ""));
        if (tls) {
            var setup = new Programs(home, environment);
            setup.run(nomad, "tls", "ca", "create");
            setup.run(nomad, "tls", "cert", "create", "-server");
            var authority = home.resolve("nomad-agent-ca.pem");
            var token = UUID.randomUUID().toString();
            api = new Endpoint(PORT, Optional.of(Endpoint.trusting(authority)), Optional.of(token));
            environment.putAll(
                    Map.of("NOMAD_ADDR", api.url(), "NOMAD_CACERT", authority.toString(), "NOMAD_TOKEN", token));
        } else {
            api = new Endpoint(PORT, Optional.empty(), Optional.empty());
        }
        programs = new Programs(home, environment);
        http = api.newClient();
    }

    String version() throws IOException, InterruptedException {
        return programs.run(nomad, "version").lines().findFirst().orElse("");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        var log = programs.home().resolve("agent.log");
        var process = programs.start(log, nomad, "agent", "-dev", "-log-level=INFO", "-config=agent.hcl");
        agent = Optional.of(process);
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (!hasToken(log) || !nodeIsReady()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw FailedException.refused(
                        "Nomad did not become ready.",
                        "Its log is '%s'.".formatted(log),
                        "Use --data DIR to keep the log.");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** The node cannot be read without the token. A request before there is a leader would wait longer than the election. */
    private boolean hasToken(Path log) throws IOException, InterruptedException {
        if (api.token().isPresent() && !bootstrapped && Files.readString(log).contains("cluster leadership acquired")) {
            var body = Json.object().put("BootstrapSecret", api.token().get()).toString();
            require(send("POST", "/acl/bootstrap", body));
            bootstrapped = true;
        }
        return api.token().isEmpty() || bootstrapped;
    }

    /** The stale read does not wait for a leader, which would add its own polling interval to the time. */
    private boolean nodeIsReady() throws IOException, InterruptedException {
        try {
            var nodes = send("GET", "/nodes?stale", "");
            return nodes.statusCode() == 200
                    && Json.read(nodes.body()).path(0).path("Status").asText().equals("ready");
        } catch (ConnectException notListening) {
            return false;
        }
    }

    @Override
    public void submit(int number, String command, int instances) throws IOException, InterruptedException {
        var body = Json.object();
        var job = body.putObject("Job").put("ID", "bench-" + number).put("Type", "service");
        var group = job.putArray("TaskGroups").addObject().put("Name", "group").put("Count", instances);
        group.putObject("EphemeralDisk").put("SizeMB", 110);
        // Turns off deployments, which last ten seconds, and during which Nomad does not scale a job.
        group.putObject("Update").put("MaxParallel", 0);
        var task = group.putArray("Tasks").addObject().put("Name", "task").put("Driver", "raw_exec");
        task.putObject("Resources").put("CPU", 10).put("MemoryMB", 32);
        task.putObject("Config")
                .put("command", "/bin/sh")
                .putArray("args")
                .add("-c")
                .add(command);
        require(send("POST", "/jobs", body.toString()));
    }

    /** Nomad's defaults would wait ten more seconds, so this sets the shortest times that it accepts. */
    @Override
    public void runServer(int number) throws IOException, InterruptedException {
        Files.writeString(programs.home().resolve(FILE), """
                job "bench-%d" {
                  group "web" {
                    update { min_healthy_time = "0s" }
                    network {
                      port "http" {}
                    }
                    service {
                      provider = "nomad"
                      port = "http"
                      check {
                        type = "tcp"
                        interval = "1s"
                        timeout = "1s"
                      }
                    }
                    task "web" {
                      driver = "raw_exec"
                      config {
                        command = "/bin/sh"
                        args = ["-c", "echo %s; exec busybox httpd -f -p $NOMAD_PORT_http"]
                      }
                    }
                  }
                }
                """.formatted(number, GREETING));
        programs.run(nomad, "job", "run", FILE);
    }

    @Override
    public void remove(int number) throws IOException, InterruptedException {
        require(send("DELETE", "/job/bench-" + number, ""));
    }

    @Override
    public String run(Command command, int number) throws IOException, InterruptedException {
        var job = "bench-" + number;
        return switch (command) {
            case LIST -> programs.run(nomad, "job", "status");
            case DESCRIBE -> programs.run(nomad, "job", "status", job);
            case LOGS -> programs.run(nomad, "alloc", "logs", "-job", job);
            case EXPLAIN -> programs.run(nomad, "job", "status", "-evals", job);
            // Without the flag, most of the time would be pauses between its polls.
            case RUN_UNCHANGED -> programs.run(nomad, "job", "run", "-detach", FILE);
        };
    }

    @Override
    public void scale(int number, int instances) throws IOException, InterruptedException {
        programs.run(nomad, "job", "scale", "-detach", "bench-" + number, Integer.toString(instances));
    }

    /** In dev mode, Nomad stops its tasks before it exits. */
    @Override
    public void close() {
        agent.ifPresent(process -> {
            process.destroy();
            process.onExit().join();
        });
        http.close();
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        var request = api.request("/v1" + path)
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(START_MAX)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void require(HttpResponse<String> response) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException("Nomad answered %d: %s".formatted(response.statusCode(), response.body()));
        }
    }
}
