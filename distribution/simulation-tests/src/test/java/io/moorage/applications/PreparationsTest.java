package io.moorage.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.FetchUri;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.prepare.PreparedTasks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Prepares parts beside the batch framework. The test plays the jobs and the native API. */
@SchedulerTest(PreparationsTest.Preparing.class)
@WithKinds("batch")
class PreparationsTest {
    private static final String PATH = "/moorage/v1/workloads/preparing";
    private static final String JOBS = "/moorage/v1/workloads/batch";
    private static final String IMAGE = new StoredImage(bundle(1)).name();
    private static final String LOCK = bundle(2);
    private static final String EARLIER_LOCK = bundle(3);
    private static final String SOURCE = bundle(4);

    private final Map<String, String> builtImages = new HashMap<>();
    private final Map<String, Response> overrides = new HashMap<>();
    private SimulatedCluster cluster;

    /** Only prepares its parts, each of which is a JSON object with {@code part} and {@code earlier}. */
    public static final class Preparing extends Operator<Preparing.Parts, Preparing.Result> {
        public record Parts(@FieldInfo("The parts.") List<String> parts) {}

        public record Result(Map<String, String> pins, Preparations.State state, String message, String failedJob) {}

        public Preparing() {
            super("preparing", Parts.class, new Result(Map.of(), Preparations.State.RUNNING, "", ""));
        }

        @Override
        protected Result reconcile(Parts definition, Result status, Context context) {
            if (status.state() != Preparations.State.RUNNING || context.trial()) {
                return status;
            }
            var inputs = definition.parts().stream()
                    .map(PreparationsTest::json)
                    .map(json -> new Preparations.Input(
                            json.withObjectProperty("part"), json.optional("earlier"), context.role()))
                    .toList();
            var progress = Preparations.advance(inputs, status.pins(), context, "r1");
            var failedJob = progress.failedJob().map(Child::name).orElse("");
            return new Result(progress.pins(), progress.state(), progress.message(), failedJob);
        }
    }

    @BeforeEach
    void addAgent(SimulatedCluster injected) {
        cluster = injected;
        cluster.addAgent("a", 64, 65_536);
        cluster.onApiCall(this::serve);
        cluster.settle();
    }

    @Test
    void shouldPrepareEqualInputsOnceAndDifferentOnesTogether() {
        submit("shop", built("web", 5), built("worker", 5), python("api", SOURCE), python("mail", SOURCE));
        assertThat(steps()).containsExactlyInAnyOrder("build", "resolve");
        assertThat(status("shop").path("message").asText())
                .isEqualTo("Building the image of 'web', and preparing 1 more.");

        finishAll();
        assertThat(steps()).containsExactly("install");
        assertThat(isComplete(pinned("shop", python("api", SOURCE)))).isFalse();

        finishAll();
        assertThat(status("shop").path("state").asText()).isEqualTo("DONE");
        assertThat(pins("shop").values()).containsExactlyInAnyOrder(IMAGE, LOCK);
        assertThat(pinned("shop", built("worker", 5))).isEqualTo(part("worker").put("image", IMAGE));
        assertThat(pinned("shop", python("mail", SOURCE))).isEqualTo(locked("mail", SOURCE, LOCK));
        assertThat(cluster.get(JOBS).json().path("workloads")).isEmpty();
    }

    @Test
    void shouldBuildNothingForFilesThatWereBuiltBefore() {
        submit("first", built("web", 5));
        finishAll();

        submit("second", built("web", 5));

        assertThat(cluster.tasks()).isEmpty();
        assertThat(pins("second").values()).containsExactly(IMAGE);
    }

    @Test
    void shouldRunEachJobOnceThoughTheLeaderChangesAtEachStep() {
        submit("shop", built("web", 5), python("api", SOURCE));

        for (int round = 0; round < 2; round++) {
            var before = cluster.tasks().stream().map(RunningTask::id).toList();
            cluster.changeLeader();
            pass();
            assertThat(cluster.tasks()).map(RunningTask::id).isNotEmpty().isEqualTo(before);
            cluster.tasks().forEach(task -> cluster.exit(task, 0));
            cluster.changeLeader();
            pass();
        }

        assertThat(cluster.tasks()).isEmpty();
        assertThat(pins("shop").values()).containsExactlyInAnyOrder(IMAGE, LOCK);
    }

    @Test
    void shouldKeepTheLockOfUnchangedRequirementsAndShareItWithANewPart() {
        submit("shop", python("new", SOURCE), after(locked("api", SOURCE, EARLIER_LOCK), python("api", SOURCE)));

        assertThat(cluster.tasks()).isEmpty();
        assertThat(pinned("shop", python("new", SOURCE))).isEqualTo(locked("new", SOURCE, EARLIER_LOCK));
    }

    @Test
    void shouldLeaveEachAdoptedPartItsOwnLock() {
        var running = locked("mail", SOURCE, LOCK);

        submit(
                "shop",
                after(locked("api", SOURCE, EARLIER_LOCK), python("api", SOURCE)),
                after(running, python("mail", SOURCE)));

        assertThat(Preparations.pinned(python("mail", SOURCE), Optional.of(running), pins("shop")))
                .isEqualTo(running);
    }

    @Test
    void shouldGiveTheEarlierLockToTheJobThatResolvesChangedFiles() {
        submit("shop", after(locked("api", SOURCE, EARLIER_LOCK), python("api", bundle(9))));

        assertThat(cluster.tasks().getFirst().info().toString())
                .contains(FetchUri.ofBundle(EARLIER_LOCK).value(), "'app/requirements.txt'", "DIRECTORY='app'");
    }

    @Test
    void shouldFailWithTheJobWhoseTrialInstallationFails() {
        submit("shop", python("api", SOURCE));
        finishAll();

        cluster.exit(cluster.tasks().getFirst(), 3);
        pass();

        assertThat(failure("shop"))
                .startsWith("Cannot install the Python requirements in 'requirements.txt' of 'api'.")
                .contains("Its job exited with code 3.");
        assertThat(status("shop").path("failedJob").asText()).startsWith("batch:install");
        assertThat(isComplete(pinned("shop", python("api", SOURCE)))).isFalse();
    }

    @Test
    void shouldFailIfAJobFitsOnNoAgent() {
        overrides.put("explain/fit", Answer.json(200, JsonText.object().put("cause", "It is too large.")));
        var part = built("web", 5);
        part.withObjectProperty("build").put("mem", "100GiB");

        submit("shop", part);

        assertThat(failure("shop")).contains("Its job fits on no agent. It is too large.", "'build.mem'");
    }

    @Test
    void shouldFailIfAJobIsRefused() {
        submit("shop", python("api", SOURCE).put("constraints", 7));

        assertThat(failure("shop")).contains("Cannot resolve", "Its job is refused.", "constraints");
    }

    @Test
    void shouldFailIfAPersonRemovesAJob() {
        submit("shop", built("web", 5));

        cluster.delete(
                JOBS + "/" + cluster.get(JOBS).json().at("/workloads/0/id").asText() + "?force=true");
        pass();

        assertThat(failure("shop")).startsWith("Cannot build the image of 'web'.");
    }

    @Test
    void shouldWaitForAnUnreadableResultOnlyForAWhile() {
        overrides.put("bundles/from-task", Answer.message(503, "The agent is not connected."));
        submit("shop", python("api", SOURCE));
        finishAll();
        assertThat(status("shop").path("state").asText()).isEqualTo("RUNNING");

        cluster.advance(PreparationJobs.READ_TIME_MAX);

        assertThat(failure("shop")).contains("'pylock.toml' could not be read");
    }

    @Test
    void shouldUseAnImageThatCannotBeRecorded() {
        submit("shop", built("web", 5));
        overrides.put("built-image", Answer.message(403, "No."));

        finishAll();

        assertThat(pins("shop").values()).containsExactly(IMAGE);
    }

    @Test
    void shouldLimitTheJobsThatRunAtOnce() {
        submit(
                "shop",
                IntStream.rangeClosed(0, Preparations.AT_ONCE_MAX)
                        .mapToObj(i -> built("web" + i, 100 + i))
                        .toArray(ObjectNode[]::new));
        assertThat(cluster.tasks()).hasSize(Preparations.AT_ONCE_MAX);

        finishAll();
        finishAll();

        assertThat(pins("shop")).hasSize(Preparations.AT_ONCE_MAX + 1);
    }

    @Test
    void shouldUsePlaceholdersInContainersAndLeaveThePartAsItIs() {
        var pod = part("pod");
        pod.putObject("containers").set("a", built("a", 5));
        var given = pod.deepCopy();

        var pinned = Preparations.pinned(pod, Optional.empty(), Map.of());

        assertThat(StoredImage.parse(pinned.at("/containers/a/image").asText())).isPresent();
        assertThat(isComplete(pinned)).isFalse();
        assertThat(isComplete(locked("api", SOURCE, LOCK))).isTrue();
        assertThat(pod).isEqualTo(given);
    }

    @Test
    void shouldRejectABuildOfALocalDirectoryOrBesideAnImage() {
        assertThatThrownBy(() -> Preparations.pinned(part("web").put("build", "."), Optional.empty(), Map.of()))
                .hasMessage("Invalid 'build' in 'web'. build.context: Must be the ID of an uploaded bundle.");
        assertThatThrownBy(() -> Preparations.pinned(built("web", 5).put("image", "x"), Optional.empty(), Map.of()))
                .hasMessageContaining("Cannot name an image beside 'build'");
    }

    private Optional<Response> serve(Request request) {
        var path = request.path().substring(IoCall.CallApi.PATH.length());
        var key = String.valueOf(request.query().get("key"));
        return Optional.ofNullable(overrides.get(path)).or(() -> switch (request.method() + " " + path) {
            case "GET built-image" ->
                Optional.of(Answer.json(200, JsonText.object().put("image", builtImages.get(key))));
            case "PUT built-image" -> {
                builtImages.put(key, json(request.body().toUtf8()).path("image").asText());
                yield Optional.of(Answer.json(200, JsonText.object()));
            }
            case "POST bundles/from-task" ->
                Optional.of(Answer.json(200, JsonText.object().put("id", LOCK)));
            default ->
                Optional.of(new Response(200, Map.of(), Blob.utf8(IMAGE + "\n")))
                        .filter(any -> path.matches("tasks/[^/]+/[^/]+/file"));
        });
    }

    private void submit(String id, ObjectNode... parts) {
        var body = JsonText.object().put("moorage", 1).put("kind", "preparing").put("id", id);
        for (var part : parts) {
            body.withArrayProperty("parts")
                    .add((part.has("part") ? part : JsonText.object().set("part", part)).toString());
        }
        var response = cluster.put(PATH, body.toString());
        assertThat(response.status()).as(response.body()).isEqualTo(201);
        pass();
    }

    private void finishAll() {
        cluster.tasks().forEach(task -> cluster.exit(task, 0));
        pass();
    }

    private void pass() {
        cluster.advance(Duration.ofSeconds(10));
    }

    private List<String> steps() {
        return cluster.tasks().stream()
                .map(task -> task.id().replaceFirst("(build|resolve|install).*", "$1"))
                .toList();
    }

    private JsonNode status(String id) {
        return cluster.get(PATH + "/" + id).json().path("status");
    }

    private String failure(String id) {
        assertThat(status(id).path("state").asText()).as("%s", status(id)).isEqualTo("FAILED");
        return status(id).path("message").asText();
    }

    private Map<String, String> pins(String id) {
        var pins = new HashMap<String, String>();
        status(id).path("pins").forEachEntry((key, value) -> pins.put(key, value.asText()));
        return pins;
    }

    private ObjectNode pinned(String id, ObjectNode part) {
        return Preparations.pinned(part, Optional.empty(), pins(id));
    }

    private static ObjectNode after(ObjectNode earlier, ObjectNode part) {
        return JsonText.object().setAll(Map.of("earlier", earlier, "part", part));
    }

    private static ObjectNode part(String id) {
        return JsonText.object().put("moorage", 1).put("kind", "service").put("id", id);
    }

    private static ObjectNode built(String id, int context) {
        var part = part(id);
        part.putObject("build").put("context", bundle(context)).put("dockerfile", "Dockerfile");
        return part;
    }

    private static ObjectNode python(String id, String source) {
        var part = part(id);
        requirements(part, source).put("entry", "app/requirements.txt").put("directory", "app");
        return part;
    }

    private static ObjectNode locked(String id, String source, String lock) {
        var part = part(id);
        requirements(part, source).put("lock", lock);
        return part;
    }

    private static ObjectNode requirements(ObjectNode part, String source) {
        return part.putObject("python").put("requirements", "requirements.txt").put("source", source);
    }

    private static String bundle(int number) {
        return BundleManifest.idOf("%064x".formatted(number));
    }

    private static JsonNode json(String text) {
        return ((Parsed.Document) JsonText.parse(text)).node();
    }

    private static boolean isComplete(ObjectNode pinned) {
        return !pinned.toString().contains(PreparedTasks.PLACEHOLDER);
    }
}
