package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.codec.DiskFiles;
import io.moorage.protocol.api.StoreApi;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Large files through three masters with TLS and two agents, with a token for one role. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class TransferTest {
    private static final int MIB = 1 << 20;
    private static final int NUMBERS = 5_000_000;
    private static final Map<String, MoorProcess> MASTERS = new LinkedHashMap<>();
    private static final List<MoorProcess> AGENTS = new ArrayList<>();

    private static Path home;
    private static String addresses;
    private static InProcessMoor operator;
    private static String token;

    @TempDir
    private Path project;

    @BeforeAll
    static void startCluster() throws IOException {
        home = Files.createTempDirectory("moor"); // JUnit's directories are too long for a socket's path.
        var all = List.of(Ports.masterAddress(), Ports.masterAddress(), Ports.masterAddress());
        addresses = String.join(",", all);
        operator = new InProcessMoor(
                home, Map.of("MOOR_MASTER", "https://" + String.join(",https://", all), "MOOR_WATCH", "0s"));
        operator.output("cluster init");
        for (var address : all) {
            startMaster(address);
        }
        operator.outputOnceReady("token create admin --admin --ttl 1h --save");
        for (var name : List.of("left", "right")) {
            var join = find("moor-join-\\S+", operator.output("cluster token --master " + standby()));
            AGENTS.add(server(
                    name,
                    "agent join %s --http 127.0.0.1:0 --ip 127.0.0.1 --runtime process".formatted(join)
                            + " --hostname %s --resources cpus:4;mem:1024;ports:[%d-%d]"
                                    .formatted(name, 30_800 + AGENTS.size(), 30_800 + AGENTS.size())));
        }
        token = find("moor1\\S+", operator.output("token create ann --role red --ttl 1h"));
        awaitAgents();
    }

    @Test
    void shouldContinueAnUploadAndADownloadThroughFailovers() throws IOException {
        var original = random(project.resolve("data"), 300 * MIB);
        var parts = home.resolve("archive/bundles/parts");
        long before = bytesBelow(parts);
        var moor = team();
        try (var run = new BackgroundCommand(
                moor, "batch run --id large --workdir %s --output copy -- cp data copy".formatted(project))) {
            var await = Outages.AWAIT_LONG.reporting(run::toString);
            await.until("the upload is under way", () -> bytesBelow(parts) > before + 8 * MIB);
            failOver();
            await.until("the download is under way", () -> bytesBelow(project) > 302L * MIB);
            assertThat(run.errors()).contains("Reconnected");
            int seen = run.errors().length();
            failOver();

            await.until("the command exits", () -> !run.running());
            assertThat(run.exitCode()).as(run::toString).isZero();
            assertThat(run.errors().substring(seen)).contains("Reconnected", "Saved copy.");
        }
        assertThat(Files.mismatch(original, project.resolve("copy"))).isEqualTo(-1);
    }

    @Test
    void shouldPassALargeOutputBetweenAgentsAndServeItFromTheArchive() throws IOException {
        var original = numbers();
        var moor = team();
        Files.writeString(project.resolve("flow.yaml"), """
                kind: batch
                id: flow
                cpus: 0.1
                steps:
                  - {name: make, command: seq %1$d | tee data, outputs: [data], constraints: [[hostname, IS, left]]}
                  - {name: check, after: [make], command: seq %1$d | cmp inputs/make/data, constraints: [[hostname, IS, right]]}
                """.formatted(NUMBERS));

        moor.output("run " + project.resolve("flow.yaml"));

        var task = Json.read(moor.output("batch results flow--make -o json"))
                .path("taskId")
                .asText();
        Outages.AWAIT.until(
                "the task is archived",
                () -> moor.output("store").matches("(?s).*archive +red .*")
                        && moor.output("describe " + task).contains("stored"));
        try (var files = Files.walk(home.resolve("left"))) {
            DiskFiles.deleteTree(files.filter(
                            path -> path.endsWith("runs") && path.toString().contains(task))
                    .findFirst()
                    .orElseThrow());
        }
        for (var name : List.of("data", "stdout")) {
            moor.output("files %s %s --to %s".formatted(task, name, project));
            assertThat(Files.mismatch(original, project.resolve(name))).isEqualTo(-1);
        }
        assertThat(moor.output("batch outputs flow--make 0"))
                .startsWith("./data")
                .doesNotContain("moorage-crc32c");
    }

    @Test
    void shouldOpenOnlyOneAreaForOneKindOfAccessWithAGrant() {
        var master = client();
        var content = "content".getBytes(StandardCharsets.UTF_8);
        var path = StoreApi.WRITE_STORE_OBJECT.url("parts/" + BundleManifest.digest(content));
        var grant = Optional.of(grant("bundles", "red/sub").json().path("grant").asText());

        assertThat(grant("bundles", "blue").status()).isEqualTo(403);
        assertThat(grant("archive", "red").status()).isEqualTo(400);
        assertThat(put(path, Optional.empty(), content).status()).isEqualTo(403);
        assertThat(put(path, grant, new byte[4 * MIB + 1]).status()).isEqualTo(413);
        assertThat(put(path, grant, new byte[4 * MIB]).reason()).contains("SHA-256");
        assertThat(put(path.replace("parts/", "manifests/"), grant, content).status())
                .isEqualTo(400);
        assertThat(team().output("store")).doesNotContain("red/sub");
        assertThat(put(path, grant, content).status()).isEqualTo(200);
        assertThat(team().output("store")).containsPattern("bundles +red/sub +64 KiB");
        assertThat(master.bearing(grant.get()).get(path).status()).isEqualTo(403);
        assertThat(master.bearing(grant.get()).get("/moorage/v1/store").status())
                .isEqualTo(401);
    }

    @Test
    void shouldLaunchWhileReadersStallAndFreeWhatTheyHeldWhenTheyGo() throws IOException {
        var original = numbers();
        var moor = team();
        Files.writeString(
                project.resolve("job.yaml"), "{kind: batch, id: stalled, command: seq %d > held}".formatted(NUMBERS));
        moor.output("run " + project.resolve("job.yaml"));
        var result = Json.read(moor.output("batch results stalled -o json"));
        var framework = client().get("/moorage/v1/batch/stalled/status")
                .json()
                .path("frameworkId")
                .asText();
        var sandbox = Sandbox.of(client(), framework, result);
        var readers = IntStream.range(0, 10)
                .mapToObj(i -> sandbox.file("held").open(0, 100 * MIB).data())
                .toList();
        assertThat(openFiles("held")).isEqualTo(10);

        assertThat(moor.output("batch run -- echo launched")).contains("launched");

        assertThat(readers.getFirst().readAllBytes()).isEqualTo(Files.readAllBytes(original));
        for (var reader : readers) {
            reader.close();
        }
        Outages.AWAIT.until("the agent closes the file", () -> openFiles("held") == 0);
    }

    @Test
    void shouldNameAStoreThatHangs() throws Exception {
        var moor = team();
        Files.writeString(project.resolve("hanging"), "first");
        moor.output("batch run --workdir %s -- true".formatted(project));
        var role = BundleManifest.digest("red".getBytes(StandardCharsets.UTF_8));
        var id = find("sha256:\\w+", moor.output("bundles"));
        Path manifest;
        try (var found = Files.newDirectoryStream(
                home.resolve("archive/bundles/manifests/" + role), BundleManifest.digestOf(id) + ".*.enc")) {
            manifest = found.iterator().next();
        }
        var saved = Files.move(manifest, home.resolve("manifest"));
        // Opening a pipe blocks, like a dead mount.
        assertThat(new ProcessBuilder("mkfifo", manifest.toString()).start().waitFor())
                .isZero();
        try (var blocked = new BackgroundCommand(moor, "bundles --force --remove " + id)) {
            assertThat(blocked.exitCode()).isEqualTo(3);
            assertThat(blocked.errors()).contains("The store for bundles has not responded");
            assertThat(operator.run("doctor").text()).contains("The store for bundles has not responded");
        } finally {
            var pipe = FileChannel.open(manifest, StandardOpenOption.READ, StandardOpenOption.WRITE);
            Files.move(saved, manifest, StandardCopyOption.REPLACE_EXISTING);
            pipe.close();
        }
        moor.outputOnceReady("batch run --workdir %s -- true".formatted(project));
    }

    private static long openFiles(String name) {
        return AGENTS.stream()
                .flatMap(agent ->
                        Stream.of(Objects.requireNonNull(new File("/proc/%d/fd".formatted(agent.pid())).listFiles())))
                .filter(descriptor -> {
                    try {
                        return Files.readSymbolicLink(descriptor.toPath()).endsWith(name);
                    } catch (IOException closed) {
                        return false;
                    }
                })
                .count();
    }

    private static Answer grant(String area, String role) {
        return client().send(ApiRequest.of(StoreApi.CREATE_STORE_GRANT)
                .with(new StoreApi.StoreGrantRequest(area, Optional.of(role))));
    }

    private static Answer put(String path, Optional<String> grant, byte[] content) {
        return client().put(path, grant, content.length, () -> new ByteArrayInputStream(content));
    }

    /** Returns the team's client of a standby. */
    private static MasterClient client() {
        return client(standby());
    }

    private static String standby() {
        var leader = leader();
        return MASTERS.keySet().stream()
                .filter(address -> !address.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private static MasterClient client(String address) {
        var invocation = new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of());
        return new MasterClient(MasterAddress.parse("https://" + address, "test"), "test", Optional.of(token))
                .believing(new Authorities(invocation));
    }

    /** Returns the team's commands, which start at the leader. */
    private static InProcessMoor team() {
        var masters = "https://" + leader() + ",https://" + addresses.replace(",", ",https://");
        return new InProcessMoor(home, Map.of("MOOR_MASTER", masters, "MOOR_TOKEN", token, "MOOR_WATCH", "0s"));
    }

    private static String leader() {
        return find("127.0.0.1:\\d+", find("(?m)^.*\\bleader\\b.*$", operator.outputOnceReady("masters")));
    }

    private static void failOver() throws IOException {
        var leader = leader();
        MASTERS.get(leader).killHard();
        startMaster(leader);
    }

    private static void awaitAgents() {
        Outages.AWAIT
                .reporting(() -> operator.run("agents").text()
                        + AGENTS.stream().map(MoorProcess::output).toList())
                .until(
                        "the agents are connected",
                        () -> operator.run("agents").text().matches("(?s)(?=.*left)(?=.*right).*"));
    }

    private static void startMaster(String address) throws IOException {
        MASTERS.put(
                address,
                server(
                        "m" + address.replaceAll(".*:", ""),
                        "master --http %s --masters %s --cluster-secret %s/.moor/cluster.secret --archive %s/archive --protect-services=false"
                                .formatted(address, addresses, home, home)));
    }

    private static MoorProcess server(String name, String line) throws IOException {
        return new MoorProcess(
                home,
                Path.of("../launcher/target/plugins"),
                name,
                (line + " --data " + home.resolve(name)).split(" ", -1));
    }

    /** Returns a file with what {@code seq} prints, which is more than the buffers on its way hold. */
    private static Path numbers() throws IOException {
        return Files.writeString(
                home.resolve("numbers"),
                IntStream.rangeClosed(1, NUMBERS)
                        .mapToObj(number -> number + "\n")
                        .collect(Collectors.joining()));
    }

    private static Path random(Path file, int size) throws IOException {
        var bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return Files.write(file, bytes);
    }

    private static long bytesBelow(Path path) {
        var children = path.toFile().listFiles();
        return children == null
                ? path.toFile().length()
                : Stream.of(children)
                        .mapToLong(child -> bytesBelow(child.toPath()))
                        .sum();
    }

    private static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    @AfterAll
    static void stopCluster() throws IOException {
        MASTERS.values().forEach(MoorProcess::killHard);
        AGENTS.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        DiskFiles.deleteTree(home);
    }
}
