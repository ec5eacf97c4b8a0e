package io.moorage.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;

/** A file in which tasks record each unit of work themselves, so that checks do not rely on the cluster's own reports. */
final class RunLog {
    /** One execution of the unit of work {@code key}, on the agent with that address. */
    record Run(String key, String task, String address) {}

    private final Path file;

    RunLog(Path file) throws IOException {
        this.file = Files.createFile(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** Returns a shell command without quotes that records a run. The key may refer to variables. */
    String command(String key) {
        return "echo %s $MESOS_TASK_ID $MOORAGE_HOST_IP >>%s".formatted(key, file);
    }

    List<Run> runs() {
        try {
            var text = Files.readString(file);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Run(words[0], words[1], words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Describes each run that repeats an earlier one, unless the earlier one may have been interrupted. */
    List<String> repeats(Predicate<Run> interrupted) {
        var latest = new HashMap<String, Run>();
        var repeats = new ArrayList<String>();
        for (var run : runs()) {
            var earlier = latest.put(run.key(), run);
            if (earlier != null && !interrupted.test(earlier)) {
                repeats.add(run + " repeats " + earlier);
            }
        }
        return repeats;
    }

    /** Waits for one more run. */
    void awaitProgress() {
        int before = runs().size();
        FaultCluster.await(file.getFileName() + " grows", () -> runs().size() > before);
    }
}
