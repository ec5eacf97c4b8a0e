package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A cluster from {@code moor setup --invite agent --mesh} in the office of {@link ThreeSites}, and the line that it prints in each cloud. */
final class MeshCluster {
    private static final String API = "https://" + ThreeSites.OFFICE_ADDRESS + ":5050/moorage/v1";

    private final ThreeSites sites;
    private final Map<String, MoorProcess> services = new LinkedHashMap<>();
    private JsonNode printed = Json.object();
    private String token = "";

    MeshCluster(ThreeSites sites) {
        this.sites = sites;
    }

    void start() throws IOException {
        var office = sites.office;
        printed = setUp(
                office,
                "moor setup --mesh --set master.http=0.0.0.0:5050 --set master.hostname=" + ThreeSites.OFFICE_ADDRESS);
        start(office, "master", printed.requiredAt("/services/0"));
        awaitMaster();
        start(office, "office", printed.requiredAt("/services/1"));
        for (var cloud : sites.hosts().subList(1, 3)) {
            start(
                    cloud,
                    cloud.name(),
                    setUp(cloud, printed.requiredAt("/join/agent/0").asText()).requiredAt("/services/0"));
        }
        office.output("moor token create admin --admin --save");
        token = office.output("moor token create tests --admin 2>/dev/null").strip();
        awaitPaths(sites.office, 2, 0);
        awaitPaths(sites.cloudA, 1, 1);
        awaitPaths(sites.cloudB, 1, 1);
    }

    void awaitMaster() {
        sites.office.await(
                "curl -sS -i -m 10 --cacert .moor/authorities/* %s/ready; tail -5 master.log".formatted(API), "200 OK");
    }

    void startIngress() throws IOException {
        start(sites.office, "ingress", printed.requiredAt("/services/2"));
    }

    private static JsonNode setUp(TestHost host, String command) {
        return Json.read(host.output(command + " --root root --output json --set agent.hostname=" + host.name()
                + " --set 'agent.resources=cpus:4;mem:8192;disk:8192'"));
    }

    private void start(TestHost host, String name, JsonNode service) throws IOException {
        var command = service.required("command").asText().replace("env HOME", "exec env HOME");
        services.put(name, host.with("SERVICE", command).start(name, "bash -c \"$SERVICE\""));
    }

    /** Returns the master, the ingress, or the agent with that hostname. */
    MoorProcess service(String name) {
        return services.get(name);
    }

    /** Returns the shell of a new team in the office. */
    TestHost addTeam(String name) throws IOException {
        var laptop = sites.shell(name, "office").with("MOOR_WATCH", "0s");
        laptop.output(Json.read(sites.office.output("moor team add %1$s --host %1$s.test -o json".formatted(name)))
                .required("command")
                .asText());
        return laptop;
    }

    /** Returns a host's entry in the API, or an empty object. */
    JsonNode member(TestHost host) {
        var mesh = sites.office
                .with("TOKEN", token)
                .output("curl -sSf -m 10 --cacert .moor/authorities/* -H \"Authorization: Bearer $TOKEN\" %s/mesh"
                        .formatted(API));
        return Json.read(mesh)
                .path("members")
                .valueStream()
                .filter(member -> member.path("hostname").asText().equals(host.name()))
                .findFirst()
                .orElseGet(Json::object);
    }

    String address(TestHost host) {
        return member(host).required("address").asText();
    }

    void awaitPaths(TestHost host, int direct, int relayed) {
        Outages.AWAIT
                .atMost(Duration.ofSeconds(90))
                .reporting(this::evidence)
                .until(
                        "%s has %d direct and %d relayed paths".formatted(host.name(), direct, relayed),
                        () -> member(host),
                        member -> member.path("direct").asInt() == direct
                                && member.path("relayed").asInt() == relayed
                                && member.path("problems").isEmpty());
    }

    private String evidence() {
        return sites.hosts().stream()
                .map(host -> host.run("tail -n 8 *.log; ip route").output())
                .collect(Collectors.joining("\n"));
    }

    void stop() {
        services.values().forEach(MoorProcess::killHard);
    }
}
