package io.moorage.cli.tasks.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.FilePart;
import io.moorage.cli.client.FileStream;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Progress;
import io.moorage.cli.text.TerminalText;
import io.moorage.endpoints.LogMarks;
import io.moorage.protocol.api.TaskApi;
import io.moorage.trust.NativeCrypto;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a task wrote, read through the master.
 *
 * @param agentId where it ran, for one that has ended; absent while it runs
 * @param logPrefix what precedes {@code stdout} and {@code stderr} in the paths of the logs of one index of a slot
 */
public record Sandbox(
        MasterClient master, String frameworkId, String taskId, Optional<String> agentId, String logPrefix) {
    /** Of an answer that is shown as its last lines, so much is looked at. */
    private static final long TAIL_BYTES_MAX = 16 * 1024;

    private static final int ERROR_LINES_MAX = 10;
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(2);

    private static final String REMEDY =
            "A task that is still starting has no files yet, and 'moor logs -f' waits for it. Some time after a task ends, only its logs and outputs remain. List tasks with 'moor ps --tasks' or 'moor ps --history'.";

    public Sandbox(MasterClient master, String frameworkId, String taskId, Optional<String> agentId) {
        this(master, frameworkId, taskId, agentId, "");
    }

    public Sandbox(MasterClient master, String frameworkId, String taskId, String agentId) {
        this(master, frameworkId, taskId, Optional.of(agentId));
    }

    /** Returns the sandbox of a framework's record with a {@code taskId} and an {@code agentId}. */
    public static Sandbox of(MasterClient master, String frameworkId, JsonNode run) {
        return new Sandbox(
                master,
                frameworkId,
                run.path("taskId").asText(),
                run.optional("agentId").map(JsonNode::asText),
                run.path("filePrefix").asText());
    }

    /** Returns the short ID of the task, with the index if it is a slot. */
    public String name() {
        return Task.name(taskId) + logPrefix.replaceFirst(".*/(\\d+)\\.", "[$1]");
    }

    public RemoteFile file(String file) {
        return file(file, notice -> {});
    }

    /** Returns a file whose download, once begun, continues through a failover, and reports that. */
    public RemoteFile file(String file, Consumer<String> notices) {
        return new RemoteFile() {
            @Override
            public FilePart read(long offset, int length) {
                return master.filePart(path(file, offset) + "&length=" + length, offset, failure(file), REMEDY);
            }

            @Override
            public FileStream open(long offset, long end) {
                if (end - offset >= NativeCrypto.WORTHWHILE_BYTES) {
                    master.prepareForTransfer();
                }
                var path = path(file, offset) + "&stream=true&length=" + (end - offset);
                return throughOutage(notices, () -> master.fileStream(path, offset, failure(file), REMEDY));
            }
        };
    }

    /** Returns a whole file. It shows its progress, and waits for a master from the start. */
    public InputStream download(String file, Verb verb) {
        var in = throughOutage(verb::warn, () -> file(file, verb::warn).from(0));
        return new Progress(verb.invocation().err(), "Downloading", in.remaining()).counting(in);
    }

    /** Repeats a read while the master is away or the agent is reconnecting. */
    public <T> T throughOutage(Consumer<String> notices, Supplier<T> read) {
        return new Outage(master, OUTAGE_MAX, line -> notices.accept(line.strip())).bridge(read);
    }

    /** Returns the size of a regular file; empty for a directory. Fails for anything else. */
    public Optional<Long> sizeOfFile(String path) {
        try {
            return path.isEmpty()
                    ? Optional.empty()
                    : Optional.of(file(path).read(0, 0).size());
        } catch (FailedException failed) {
            if (failed.why().endsWith(": is a directory.")) {
                return Optional.empty();
            }
            if (failed.why().startsWith("Cannot read '%s': ".formatted(path))
                    && !failed.why().contains("no sandbox")) {
                throw FailedException.refused(
                        failed.what(), failed.why(), "List the sandbox with 'moor files %s'.".formatted(taskId));
            }
            throw failed;
        }
    }

    /** Returns whether a file exists and can be read. Fails if the master or the agent cannot tell now. */
    public boolean exists(String file) {
        try {
            file(file).read(0, 1);
            return true;
        } catch (FailedException failed) {
            if (failed.exitCode() == ExitCode.UNREACHABLE) {
                throw failed;
            }
            return false;
        }
    }

    public TaskApi.FileList list(String directory) {
        var request =
                onAgent(ApiRequest.of(TaskApi.LIST_FILES, frameworkId, taskId).query("path", directory));
        return request.read(
                master.send(request).orFail("Cannot list the files of task '%s'.".formatted(taskId), REMEDY));
    }

    public void copy(String file, Verb verb) {
        try (var in = file(file, verb::warn).from(0)) {
            TerminalText.copy(in, verb.invocation().out());
        } catch (IOException e) {
            throw interrupted(e);
        }
    }

    public FailedException interrupted(IOException cause) {
        return FailedException.refused(
                "The log stream of '%s' was interrupted.".formatted(taskId),
                String.valueOf(cause.getMessage()),
                "Retry the command.");
    }

    private String failure(String file) {
        return "Cannot read %s of task '%s'.".formatted(file, taskId);
    }

    /** Returns the last lines of stderr, or none if it cannot be read. */
    public List<String> errorLines() {
        return lastLines("stderr");
    }

    /** Returns a line break, a heading and the last lines of stderr, or else of stdout. Empty if the task has no output. */
    public String lastLines() {
        for (var log : List.of("stderr", "stdout")) {
            var lines = lastLines(log);
            if (!lines.isEmpty()) {
                return "\nLast lines of %s from %s:\n  %s".formatted(log, name(), String.join("\n  ", lines));
            }
        }
        return "";
    }

    /** Returns when the logs had which size. Empty for a task without output. */
    public LogMarks marks() {
        if (!logPrefix.isEmpty()) {
            return new LogMarks(List.of());
        }
        try {
            return LogMarks.parse(new String(
                    file(LogMarks.FILE).read(0, RemoteFile.PART_BYTES).data().toBytes(), StandardCharsets.UTF_8));
        } catch (FailedException missing) {
            return new LogMarks(List.of());
        }
    }

    private List<String> lastLines(String log) {
        try {
            long size = master.header(path(log, 0) + "&length=1", "x-moor-size")
                    .map(Long::parseLong)
                    .orElse(0L);
            try (var in = file(log).from(Math.max(0, size - TAIL_BYTES_MAX))) {
                List<String> all = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
                return all.subList(Math.max(0, all.size() - ERROR_LINES_MAX), all.size());
            }
        } catch (FailedException | IOException | NumberFormatException gone) {
            return List.of();
        }
    }

    private String path(String file, long offset) {
        var request = ApiRequest.of(TaskApi.READ_FILE, frameworkId, taskId)
                .query("path", file.equals("stdout") || file.equals("stderr") ? logPrefix + file : file)
                .query("offset", offset);
        return onAgent(request).url();
    }

    private <Q, R> ApiRequest<Q, R> onAgent(ApiRequest<Q, R> request) {
        return agentId.map(agent -> request.query("agent", agent)).orElse(request);
    }
}
