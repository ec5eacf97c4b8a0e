package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskFiles;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.Words;
import io.moorage.cli.workdir.OutputCopy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Downloads the outputs of every task of a job that has succeeded, each into a directory with its index as the name. */
final class SweepOutputs {
    private static final String RESULT = "result";

    private final Verb verb;
    private final BatchJobs jobs;
    private final String id;
    private final Path directory;

    private int saved;
    private int failed;
    private int unfinished;

    SweepOutputs(Verb verb, BatchJobs jobs, String id, Path directory) {
        this.verb = verb;
        this.jobs = jobs;
        this.id = id;
        this.directory = directory;
    }

    /** Continues after a task whose outputs cannot be saved, and fails at the end. */
    void save() {
        var job = jobs.get(id).json();
        if (!job.path("steps").isEmpty()) {
            throw FailedException.usage(
                    "Cannot copy the outputs of '%s'.".formatted(id),
                    "It is a workflow.",
                    "Name one of its steps, as in '%s--STEP'.".formatted(id));
        }
        var outputs = Json.texts(job.has("outputs") ? job.path("outputs") : job.at("/definition/outputs"));
        if (outputs.isEmpty() && !jobs.resultFrom(id, 0).has("filePrefix")) {
            throw FailedException.refused(
                    "Cannot copy the outputs of '%s'.".formatted(id),
                    "The job declares no outputs.",
                    "Copy a task's files with 'moor files TASK PATH --to DIR'.");
        }
        var only = job.at("/definition/outputsFrom");
        var frameworkId = jobs.frameworkId();
        jobs.master().prepareForTransfer();
        jobs.results(
                id, Optional.empty(), page -> page.forEach(result -> saveTask(frameworkId, result, outputs, only)));
        if (unfinished > 0) {
            verb.warn("Left out %s that did not succeed, or not yet.".formatted(Words.count(unfinished, "task")));
        }
        var summary = "Saved the outputs of %s in '%s'.".formatted(Words.count(saved, "task"), directory);
        if (failed > 0) {
            throw FailedException.refused(
                    "Cannot save the outputs of %s.".formatted(Words.count(failed, "task")),
                    "The warnings above have the causes. " + summary,
                    "Fix them and run the command again. It replaces no file that differs.");
        }
        verb.answer(Json.object().put("id", id).put("saved", saved).put("leftOut", unfinished));
        verb.say(summary);
    }

    /** If {@code only} is an index, the other tasks need not have outputs. */
    private void saveTask(String frameworkId, JsonNode result, List<String> outputs, JsonNode only) {
        if (!result.path("state").asText().equals("succeeded")) {
            unfinished++;
            return;
        }
        int index = result.path("index").asInt();
        var sandbox = Sandbox.of(jobs.master(), frameworkId, result);
        var target = directory.resolve(Integer.toString(index));
        try {
            if (only.asInt(index) != index && !sandbox.exists(TaskFiles.ARCHIVE)) {
                return;
            }
            if (sandbox.logPrefix().isEmpty()) {
                saveArchive(sandbox, index, target, outputs);
            } else {
                saveResult(sandbox, target);
            }
            saved++;
        } catch (IOException | InvalidPathException e) {
            report(index, target, String.valueOf(e.getMessage()));
        } catch (FailedException e) {
            if (e.exitCode() == ExitCode.UNREACHABLE) {
                throw e; // Every other task would wait as long.
            }
            report(index, target, e.why());
        }
    }

    private void saveArchive(Sandbox sandbox, int index, Path target, List<String> outputs) throws IOException {
        var archives = new TreeMap<Integer, Supplier<InputStream>>();
        archives.put(index, () -> sandbox.download(TaskFiles.ARCHIVE, verb));
        new OutputCopy(Files.createDirectories(target), outputs, false, verb::warn).copy(archives);
    }

    /** A task of a job with {@code reuse} has one file. */
    private void saveResult(Sandbox sandbox, Path target) throws IOException {
        var file = Files.createDirectories(target).resolve(RESULT);
        var part = target.resolve(RESULT + ".part");
        try (var in = sandbox.download(sandbox.logPrefix() + RESULT, verb)) {
            Files.copy(in, part, StandardCopyOption.REPLACE_EXISTING);
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.move(part, file);
            } else if (Files.mismatch(part, file) >= 0) {
                throw new IOException("'%s' is in the way".formatted(file));
            }
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void report(int index, Path target, String cause) {
        failed++;
        // An empty directory would look like a task without results.
        var unused = Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)
                && target.toFile().delete();
        verb.warn("Cannot save the outputs of task %d: %s".formatted(index, cause));
    }
}
