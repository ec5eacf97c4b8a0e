package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.endpoints.RecordedExchange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sandboxes of tasks that are over, with the files that those of a real Mesos agent had, are read by the requests that were sent to that. Answers are the same byte
 * for byte, where the recorded ids, paths and length of stdout stand for ours, and times, owners and the sizes of folders and outputs for any. Task groups are
 * covered by ExecutorReplayTest.
 */
class RecordedFilesTest {
    private static final String RECORDED_WORK = "{WORK_DIR}/agent1";
    private static final List<String> HEADERS = List.of("content-type", "content-disposition");

    @TempDir
    private static Path directory;

    private static RunningAgent agent;

    @BeforeAll
    static void start() throws Exception {
        agent = new RunningAgent(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        agent.close();
    }

    @TestFactory
    Stream<DynamicTest> shouldShowSandboxesAsRecorded() throws Exception {
        return Stream.of(
                        new Sandbox("sandbox-01-command-task", 17, "s-baduri"),
                        new Sandbox("sandbox-01-command-task", 30, "s-badcmd"),
                        new Sandbox("sandbox-01-command-task", 43, "s-cmd"),
                        new Sandbox("sandbox-01-command-task", 56, "s-exec"),
                        new Sandbox("sandbox-03-custom-executor", 6, "pyex"))
                .flatMap(Sandbox::tests);
    }

    /** @param first the number of the first of thirteen requests about it */
    private record Sandbox(String scenario, int first, String executor) {
        private static final List<String> REQUESTS = List.of(
                "browse-%s",
                "read-%s-stdout",
                "read-%s-stderr",
                "download-%s-stdout",
                "read-%s-offset-length",
                "read-%s-size",
                "read-%s-past-end",
                "read-%s-no-offset",
                "browse-%s-virtual-latest",
                "download-%s-missing",
                "download-%s-directory",
                "list_files-%s",
                "read_file-%s");

        private RecordedExchange exchange(int number) {
            return RecordedExchange.of("%s/%02d-%s"
                    .formatted(scenario, first + number, REQUESTS.get(number).formatted(executor)));
        }

        private Stream<DynamicTest> tests() {
            try {
                var replay = replay();
                return Stream.iterate(0, number -> number + 1)
                        .limit(REQUESTS.size())
                        .map(this::exchange)
                        .map(exchange -> DynamicTest.dynamicTest(exchange.name(), () -> replay.check(exchange)));
            } catch (Exception e) {
                throw new AssertionError("The sandbox of '%s' cannot be made.".formatted(executor), e);
            }
        }

        /** Runs a task of that id, fills its sandbox and ends it. */
        private Replay replay() throws Exception {
            // .../slaves/AGENT/frameworks/FRAMEWORK/executors/EXECUTOR/runs/RUN
            var recorded = exchange(0).target().split("/", -1);
            int end = recorded.length;
            var container = agent.launch(new FrameworkId(recorded[end - 5]), executor, Map.of());
            var replay = new Replay(Map.of(
                    RECORDED_WORK,
                    directory.resolve("data/work").toString(),
                    recorded[end - 7],
                    FakeMaster.AGENT.value(),
                    recorded[end - 1],
                    container.containerId().value()));
            var sandbox = Files.createDirectories(Path.of(container.sandbox()));
            for (var entry : new JsonArray(exchange(0).response().body())) {
                make(sandbox, (JsonObject) entry, replay);
            }
            agent.end(container);
            return replay;
        }

        private void make(Path sandbox, JsonObject file, Replay replay) throws Exception {
            var path = sandbox.resolve(Path.of(file.getString("path")).getFileName());
            var mode = file.getString("mode");
            if (mode.startsWith("d")) {
                Files.createDirectory(path);
            } else if (path.endsWith("stdout") || path.endsWith("stderr")) {
                var read = exchange(path.endsWith("stdout") ? 1 : 2).response().body();
                Files.writeString(path, replay.translated(new JsonObject(read).getString("data")));
            } else {
                Files.write(path, new byte[file.getInteger("size")]);
            }
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode.substring(1)));
        }
    }

    /** @param ours by what stands for it in the recording */
    private record Replay(Map<String, String> ours) {
        private void check(RecordedExchange exchange) throws Exception {
            // given
            var request = HttpRequest.newBuilder(agent.uri(translated(exchange.target())))
                    .method(
                            exchange.method(),
                            BodyPublishers.ofString(
                                    translated(exchange.request().body())));
            Optional.ofNullable(exchange.request().headers().get("content-type"))
                    .ifPresent(type -> request.header("content-type", type));

            // when
            var answer = RunningAgent.HTTP.send(request.build(), BodyHandlers.ofString());

            // then
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(exchange.status());
            assertThat(normalised(answer.body()))
                    .isEqualTo(normalised(translated(exchange.response().body())));
            for (var header : HEADERS) {
                assertThat(answer.headers().firstValue(header))
                        .as(header)
                        .isEqualTo(Optional.ofNullable(
                                exchange.response().headers().get(header)));
            }
        }

        private String translated(String text) {
            for (var entry : ours.entrySet()) {
                text = text.replace(entry.getKey(), entry.getValue());
            }
            return text;
        }

        private static String normalised(String body) {
            return body.replaceAll("\"mtime\":(\\{[^}]*}|[0-9.E]+)", "\"mtime\":0")
                    .replaceAll("\"(uid|gid)\":\"[^\"]*\"", "\"$1\":\"\"")
                    .replaceAll("(\"mode\":\"d[^}]*?\"size\":)[0-9]+", "$10")
                    .replaceAll("\"size\":[0-9]+(,\"mtime\":0,\"mode\":16877)", "\"size\":0$1")
                    .replaceAll("(/std(out|err)\",(\"nlink\":1,)?\"size\":)[0-9]+", "$10")
                    // The length of stdout, as it is told in two ways.
                    .replaceAll("\\{\"data\":\"\",\"offset\":[0-9]{1,8}}", "{\"data\":\"\",\"offset\":0}")
                    .replaceAll("\"read_file\":\\{\"size\":[0-9]+", "\"read_file\":{\"size\":0");
        }
    }
}
