package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.TaskToken;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the parts of an uploaded archive in a job, which runs {@code moor run} with a token for the application's role. */
final class ArchiveReading {
    /** The parts must fit into one record. */
    static final int REQUEST_BYTES_MAX = 800 << 10;

    private static final int CHUNK_BYTES = 256 << 10;
    private static final int MESSAGE_LENGTH_MAX = 2_000;
    private static final String REQUEST = "request.json";
    private static final String LINES = "x-lines";

    /** Users' text reaches it only as arguments and variables. Compose takes a project's name from the directory. */
    private static final String SCRIPT = """
            [ -n "${%1$s:-}" ] || { echo "moor: This agent is too old to read archives. Upgrade it." >&2; exit 1; }
            export HOME="$MESOS_SANDBOX"
            printf %%s "$VARIABLES" >variables.json
            unset VARIABLES
            cd "files/$1" && shift && exec sh "$%1$s" run --var-file "$HOME/variables.json" "$@" >"$HOME/%2$s"
            """.formatted(TaskToken.CLI_VARIABLE, REQUEST);

    /** The {@code request} is the one that the job has printed, once it is read. */
    record Progress(Optional<JsonNode> request, boolean failed, String message, Optional<Child> job) {}

    private ArchiveReading() {}

    /** Throws an {@link InvalidReleaseException} unless a job can read the request's archive. */
    static void check(Application definition) {
        if (definition.archive().filter(BundleManifest::isId).isEmpty()) {
            throw new InvalidReleaseException("Its 'archive' must be the ID of a bundle.");
        }
        if (!path(definition).equals(".") && !BundleEntry.isInside(path(definition))) {
            throw new InvalidReleaseException("Its 'path' must be inside the archive, such as 'deploy'.");
        }
    }

    private static String path(Application definition) {
        var path = definition.path().orElse("").replaceFirst("^\\./", "").replaceFirst("(?<=.)/$", "");
        return path.isEmpty() ? "." : path;
    }

    static Progress advance(Application definition, Context context, String token) {
        var declared = job(definition, context, token);
        var job = context.apply("batch", declared.path("id").asText(), declared, token, Map.of());
        boolean succeeded = job.state() == Workload.State.SUCCEEDED;
        if (!job.current() || !(succeeded || job.state() == Workload.State.FAILED)) {
            return job.stage() == Child.Stage.SUBMITTED && !job.exists()
                    ? failed(job, "Its job was removed.")
                    : waiting(job);
        }
        var task = job.report()
                .path("tasks")
                .valueStream()
                .filter(one -> one.path("state").asText().equals(succeeded ? "TASK_FINISHED" : "TASK_FAILED"))
                .findFirst();
        if (task.isEmpty()) {
            return failed(job, job.message());
        }
        if (succeeded) {
            return readRequest(context, job, task.get());
        }
        return read(context, job, task.get(), "stderr", 0)
                .map(errors -> failed(job, lastError(errors).orElse(job.message())))
                .orElseGet(() -> waiting(job));
    }

    private static ObjectNode job(Application definition, Context context, String token) {
        var name = context.id().split("/", 2)[0];
        var digest = BundleManifest.digest((context.id() + " " + token).getBytes(StandardCharsets.UTF_8));
        var job = BundledFields.job()
                .begin("%.40s-read-%.8s".formatted(name, digest))
                .put("role", context.role().value())
                .put("token", "write")
                .put("cpus", 0.1)
                .put("mem", "512MiB")
                .put("timeout", "10m");
        job.putObject("retries").put("lost", true);
        job.putArray("fetch")
                .addObject()
                .put(
                        "url",
                        FetchUri.ofBundle(definition.archive().orElseThrow()).value())
                .put("path", "files/" + name);
        var variables = JsonText.object();
        new TreeMap<>(definition.variables()).forEach(variables::put);
        job.putObject("env").put("VARIABLES", JsonText.print(variables));
        var command = job.putArray("command").add("sh").add("-c").add(SCRIPT).add("sh");
        command.add(name).add("--archive-of=" + context.id());
        if (definition.prune()) {
            command.add("--prune");
        }
        // Otherwise the path could be taken for a flag, or for a file of flags.
        command.add(path(definition).replaceFirst("^(?=[-@])", "./"));
        return job;
    }

    /** The request is one line of ASCII, so a character is a byte. */
    private static Progress readRequest(Context context, Child job, JsonNode task) {
        var text = new StringBuilder();
        while (text.length() <= REQUEST_BYTES_MAX) {
            var chunk = read(context, job, task, REQUEST, text.length());
            if (chunk.isEmpty()) {
                return waiting(job);
            }
            if (!chunk.get().succeeded() || chunk.get().output().isEmpty()) {
                return failed(
                        job,
                        "The result of its job is incomplete. " + chunk.get().error());
            }
            text.append(chunk.get().output());
            if (chunk.get().output().endsWith("\n") && text.length() <= REQUEST_BYTES_MAX) {
                var request = new Outcome(0, text.toString(), "", context.now()).json();
                return request.path("parts").isEmpty()
                        ? failed(job, "The result of its job has no parts.")
                        : new Progress(Optional.of(request), false, "", Optional.of(job));
            }
        }
        return failed(job, "Its definitions exceed %d KiB. Split the application.".formatted(REQUEST_BYTES_MAX >> 10));
    }

    private static Optional<Outcome> read(Context context, Child job, JsonNode task, String file, int offset) {
        var framework =
                task.path("frameworkId").asText(job.report().path("frameworkId").asText());
        return context.call(
                "GET",
                "/moorage/v1/tasks/%s/%s/file"
                        .formatted(framework, task.path("id").asText()),
                Map.of(
                        "path", file,
                        "agent", task.path("agentId").asText(),
                        "offset", Integer.toString(offset),
                        "length", Integer.toString(CHUNK_BYTES)),
                JsonText.object());
    }

    /** Returns the error with which {@code moor} has exited, as one line. */
    private static Optional<String> lastError(Outcome errors) {
        var text = "\n" + errors.output();
        var start = "\nmoor: ";
        return Optional.of(text.lastIndexOf(start))
                .filter(index -> errors.succeeded() && index >= 0 && !text.startsWith(start + "warning:", index))
                .map(index -> text.substring(index + start.length()).replaceAll("\n +(Why|What to do):|\n", " "))
                .map(error -> error.replaceAll(" +", " ").strip())
                .map(error -> error.substring(0, Math.min(error.length(), MESSAGE_LENGTH_MAX)));
    }

    private static Progress waiting(Child job) {
        var why = job.state() == Workload.State.WAITING ? Failure.sentence(job.message()) : "";
        return new Progress(Optional.empty(), false, ("Reading the archive. " + why).strip(), Optional.of(job));
    }

    private static Progress failed(Child job, String cause) {
        return new Progress(Optional.empty(), true, "Cannot read the archive. " + cause, Optional.of(job));
    }

    /** Keeps the file of each part, with the lines of its fields by their paths, until the next archive is read. */
    static void keepLines(JsonNode request, Context context) {
        context.records().put(LINES, request.has(LINES) ? request.get(LINES) : JsonText.array());
    }

    /** Returns a sentence with the place of what a kind has refused, or nothing if the part is not from an archive. */
    static String locate(Application definition, Part refused, Outcome refusal, Context context) {
        var part = context.records().getOrDefault(LINES, JsonText.array()).path(refused.index());
        if (definition.archive().isEmpty() || part.isMissingNode()) {
            return "";
        }
        var places = refusal.json()
                .path("details")
                .valueStream()
                .map(detail -> line(part, detail.path("path").asText()))
                .distinct()
                .collect(Collectors.joining(", "));
        return " See %s, line %s.".formatted(part.path("file").asText(), places.isEmpty() ? line(part, "") : places);
    }

    /** A missing field has the line of the nearest one around it. */
    private static String line(JsonNode part, String path) {
        var lines = part.path("lines");
        return lines.has(path) || path.isEmpty()
                ? lines.path(path).asText()
                : line(part, path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }
}
