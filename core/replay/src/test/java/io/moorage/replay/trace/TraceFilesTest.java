package io.moorage.replay.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFilesTest {
    private static final String BATCH = "id,submit,seconds,cpus,used_cpus\nb,60,30,16,3.5\na,0,10,2,2\n";

    @TempDir
    Path directory;

    @BeforeEach
    void writeServices() throws IOException {
        try (var out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("services.csv.gz")))) {
            out.write("id,cpus,mem,used_cpus_every_300s\nweb,4,512,0 1.5\n".getBytes(StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BATCH,
                "id,\"my\nnote\",submit,seconds,cpus,used_cpus\n\"b\r\n\r\nc,1\",,60,30,16,3.5\nplot 5\" wide,x,0,10,2,2",
                "\ufeff\r\n Submit ,Seconds,CPUs,used_cpus,,\r\n\"60\",3e1,16,3.5,,\r\n,,,\r\n0,10,2,2.0\r\n",
                "used_cpus,cpus,id,seconds,submit\n3.5,16,\"a,\"\"b\"\"\",30,60\n2,2,,10,0"
            })
    void shouldReadTheSameWorkloadFromEachSpelling(String batch) throws IOException {
        assertThat(read(batch))
                .isEqualTo(new Workload(
                        List.of(new Service(4, 512, List.of(0.0, 1.5))),
                        List.of(new BatchTask(0, 10, 2, 2), new BatchTask(60, 30, 16, 3.5))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "c,0,10,65,1 | Line 4: 'cpus' must be a number from 0.01 to 64",
                "c,-1,10,1,1 | got '-1'",
                "c,0,NaN,1,1 | got 'NaN'",
                "c,0,10,1 | 'used_cpus' must be a number",
                "Total,60,40,18,5.5 | Line 4 is a row of totals",
                "Total,,40,, | Line 4 is a row of totals",
                "sum,30,40,18,5.5 | Line 4 is a row of totals",
                "c,0,\"1,500\",1,1 | with a decimal point and no grouping; got '1,500'",
                "\"c,0,10,1,1 | Line 4 has a quote that is not closed",
                "`\"c,0,10,1,1\n\"d\",0,10,1,1` | Line 4 has a quote that is not closed",
                "`\"c\nd\",0,10,1,1\ne,x,10,1,1` | Line 6: 'submit'",
                "c,0,10,1,\"0,5\" | with a decimal point and no grouping; got '0,5'",
                "`\n\nc,x,10,1,1` | Line 6: 'submit'",
                "c,0,10,1,0,5 | Line 4 has more values"
            })
    void shouldNameTheLineOfAnInvalidValue(String row, String message) {
        assertThatThrownBy(() -> read(BATCH + row))
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains(message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "submit;seconds;cpus;used_cpus\n0;1.500;1;0,5",
                "submit\tseconds\tcpus\tused_cpus\n0\t1,500\t1\t1",
                "Jobs of May\n" + BATCH
            })
    void shouldRejectOtherSeparatorsAndTitles(String batch) {
        assertThatThrownBy(() -> read(batch))
                .isInstanceOfSatisfying(
                        FailedException.class,
                        e -> assertThat(e.why()).contains("Line 1 has no column 'submit'", "commas", "title"));
    }

    @Test
    void shouldReadBackAnyQuotedName() throws IOException {
        var random = new Random(1);
        for (int round = 0; round < 50; round++) {
            var name = random.ints(8, 0, 6)
                    .mapToObj(List.of("a", ",", "\"\"", "\n", " ", ";")::get)
                    .collect(Collectors.joining());
            assertThat(read(BATCH + "\"" + name + "\",90,1,1,1\nd,99,1,1,1").tasks())
                    .as(name)
                    .map(BatchTask::submit)
                    .containsExactly(0.0, 60.0, 90.0, 99.0);
        }
    }

    @Test
    void shouldReadOrRejectADamagedFile() throws IOException {
        var random = new Random(1);
        var noise = ",;\"\n\r -.e9x";
        int rejected = 0;
        for (int round = 0; round < 200; round++) {
            var text = new StringBuilder(BATCH);
            text.setCharAt(random.nextInt(text.length()), noise.charAt(random.nextInt(noise.length())));
            try {
                assertThat(read(text.toString()).tasks()).as(text.toString()).hasSize(2);
            } catch (FailedException e) {
                assertThat(e.what()).contains("batch.csv");
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 199);
    }

    private Workload read(String batch) throws IOException {
        Files.writeString(directory.resolve("batch.csv"), batch);
        return TraceFiles.read(directory);
    }
}
