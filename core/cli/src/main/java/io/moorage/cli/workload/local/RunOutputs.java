package io.moorage.cli.workload.local;

import io.moorage.api.TaskFiles;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workdir.OutputCopy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Brings back the outputs of {@code moor batch run}, from its only task or from all members of its gang. */
record RunOutputs(OutputCopy copy, String jobId, Verb verb) {
    /**
     * Saves the outputs. A failed command has those that exist, which may be none.
     *
     * @param tasks the sandbox of each task, by rank; empty for one that was never launched
     * @return false if files were left behind, so that the job must be kept
     */
    boolean save(List<Optional<Sandbox>> tasks, boolean succeeded) {
        if (copy.outputs().isEmpty()) {
            return true;
        }
        var archives = new TreeMap<Integer, Supplier<InputStream>>();
        var left = new ArrayList<String>();
        var unread = new ArrayList<String>();
        for (int rank = 0; rank < tasks.size(); rank++) {
            if (tasks.get(rank).isEmpty()) {
                continue;
            }
            var sandbox = tasks.get(rank).orElseThrow();
            try {
                if ((rank == 0 && succeeded)
                        || sandbox.throughOutage(verb::warn, () -> sandbox.exists(TaskFiles.ARCHIVE))) {
                    archives.put(rank, () -> sandbox.download(TaskFiles.ARCHIVE, verb));
                } else if (tasks.size() > 1) {
                    left.addAll(leftBehind(rank, sandbox));
                }
            } catch (FailedException e) {
                unread.add("Cannot read the outputs of task %d: %s".formatted(rank, e.why()));
            }
        }
        var remedy = remedy(jobId, tasks.size());
        List<String> saved;
        try {
            saved = archives.isEmpty() ? List.of() : copy.copy(archives);
        } catch (IOException | InvalidPathException e) {
            throw FailedException.refused(
                    "Cannot save the outputs.", "The copy failed: %s.".formatted(e.getMessage()), remedy);
        } catch (FailedException e) {
            throw FailedException.refused("Cannot save the outputs.", e.why(), remedy);
        }
        left.forEach(copy.warnings());
        if (succeeded && !unread.isEmpty()) {
            throw FailedException.refused("The saved outputs are incomplete.", String.join(" ", unread), remedy);
        }
        unread.forEach(problem -> copy.warnings().accept(problem + " " + remedy));
        boolean complete = left.isEmpty() && unread.isEmpty();
        if (!saved.isEmpty()) {
            verb.note((complete ? "Saved %s." : "Saved only part of %s.").formatted(String.join(", ", saved)));
        }
        return complete;
    }

    /** Returns a sentence on how to get the outputs later. */
    static String remedy(String jobId, int tasks) {
        return "Get the outputs with 'moor batch outputs %s %s > outputs.tar'."
                .formatted(jobId, tasks == 1 ? "0" : "TASK_NUMBER");
    }

    /** Names the outputs that a task has but did not archive. */
    private List<String> leftBehind(int rank, Sandbox sandbox) {
        return copy.outputs().stream()
                .filter(output -> contains(sandbox, output))
                .map(output -> "Task %d also has '%s', which was not saved. Get it with 'moor files %s %s --to DIR'."
                        .formatted(rank, output, sandbox.taskId(), output))
                .toList();
    }

    /** Unlike {@link Sandbox#exists}, this fails if the sandbox cannot be read. */
    private static boolean contains(Sandbox sandbox, String path) {
        var parent = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        return (parent.isEmpty() || contains(sandbox, parent))
                && sandbox.list(parent).files().stream()
                        .anyMatch(entry -> entry.path().equals(path));
    }
}
