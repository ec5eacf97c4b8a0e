package io.moorage.master.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.stores.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTrimmerTest {
    private static final String DAY = "tasks/2027-01-05/";

    @TempDir
    Path root;

    private int written;
    private long free;
    private Instant now = Instant.parse("2027-01-05T00:00:00Z");

    @Test
    void shouldDeleteTheOldestLogsUntilTheyTakeNoMoreThanIsFree() throws IOException {
        log("old", 0, 100, true);
        var middle = log("middle", 0, 100, true);
        var recent = log("recent", 0, 100, true);
        var trimmer = trimmer();

        free = 300;
        trimmer.check();
        assertThat(keys()).hasSize(3);

        free = 100;
        trimmer.check();
        assertThat(keys()).containsExactly(middle, recent);
        assertThat(root.resolve(DAY + "old")).doesNotExist();
    }

    @Test
    void shouldKeepEverythingElseAndTheEndOfARunningTasksLog() throws IOException {
        var backup = write("backups/stdout.1.end");
        var outputs = write(DAY + "ended/" + StoredTask.OUTPUTS + ".0123abcd.enc");
        var start = write(DAY + "running/" + StoredTask.startName("stdout", 100));
        log("running", 0, 900, false);
        var latest = log("running", 900, 1000, false);
        log("ended", 0, 100, false);
        var newest = log("ended", 100, 200, true);

        trimmer().check();

        assertThat(keys()).containsExactly(backup, outputs, start, latest, newest);
    }

    @Test
    void shouldListTheStoreRarelyWhileTheFreeSpaceStays() throws IOException {
        var trimmer = trimmer();
        trimmer.check();
        var log = log("task", 0, 100, true);

        trimmer.check();
        assertThat(keys()).containsExactly(log);

        now = now.plus(LogTrimmer.LIST_INTERVAL);
        trimmer.check();
        assertThat(keys()).isEmpty();
    }

    private LogTrimmer trimmer() {
        return new LogTrimmer(new StoreDirectory(root), () -> free, () -> now);
    }

    private String log(String task, long offset, long end, boolean last) throws IOException {
        return write(DAY + task + "/" + StoredTask.partName("stdout", offset, end, last) + ".0123abcd.enc");
    }

    private String write(String key) throws IOException {
        var file = root.resolve(key);
        Files.createDirectories(file.resolveSibling(""));
        Files.write(file, new byte[100]);
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(++written)));
        return key;
    }

    private List<String> keys() throws IOException {
        return new StoreDirectory(root)
                .listWithLogs().stream().map(StoreDirectory.Stored::key).toList();
    }
}
