package io.moorage.replay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import io.moorage.cli.Moor;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.replay.history.HistoryFile;
import io.moorage.replay.rehearsal.Histories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RehearseVerbTest {
    @TempDir
    private Path directory;

    private int code;

    @BeforeEach
    void writeFiles() throws IOException {
        HistoryFile.write(new Histories(2).job("<b>ml", 8, 1, 1, 60).build(), directory.resolve("history"));
        Files.writeString(directory.resolve("batch.csv"), "submit,seconds,cpus,used_cpus\n0,60,64,1\n0,60,64,1\n");
        Files.writeString(
                directory.resolve("jobs.swf"),
                "; MaxProcs: 4\n" + "1 0 0 60 4 -1 -1 -1 -1 -1 1 -1 -1 -1 -1 -1 -1 -1\n".repeat(2));
        Files.writeString(
                directory.resolve("pod_list.csv"),
                "cpu_milli,memory_mib,num_gpu,gpu_milli,creation_time,deletion_time\n"
                        + "1000,64,1,600,0,60\n".repeat(2));
        Files.writeString(directory.resolve("node_list.csv"), "cpu_milli,memory_mib,gpu\n8000,1024,1\n");
        Files.writeString(directory.resolve("format.yaml"), """
                {moorage: 1, kind: pool, id: burst, provider: ec2, settings: {region: x}, max: 2,
                 types: {small: {cpus: 8, mem: 4GiB, pricePerHour: 60}}}""");
        Files.writeString(directory.resolve("pool.yaml"), """
                {kind: pool, id: burst, provider: ec2, settings: {region: x}, max: 2,
                 types: [{name: small, resources: {cpus: 8, mem: 4096}, pricePerHour: 60}]}""");
    }

    private String rehearse(String arguments) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        code = Moor.run(
                new Invocation(out, out, Map.of(), directory, InstantSource.system(), List.of()),
                ("rehearse --from " + arguments).replace("./", directory + "/").split(" ", -1));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldCompareAsATableAndAsAPageThatEscapesNames() throws IOException {
        assertThat(rehearse("./history --agents -1 --html ./page.html"))
                .containsPattern("Mean wait +0.0 s +30.0 s")
                .contains("cannot be checked");

        assertThat(Files.readString(directory.resolve("page.html")))
                .contains("<td>&lt;b&gt;ml</td>", "<polyline")
                .doesNotContain("<b>", "NaN");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ./history --quota <b>ml:cpus=4,guarantee.mem=1 | /changed/all/meanSeconds   | 30
            ./history --agents 0 --pool ./pool.yaml        | /changed/rented            | 1
            ./history --agents 0 --pool ./format.yaml      | /changed/rented            | 1
            ./history --agents +5 --fewest-agents          | /fewestAgents              | 2
            ./batch.csv --agents 1                         | /changed/all/meanSeconds   | 30
            ./ --agents 1                                  | /changed/all/meanSeconds   | 30
            ./jobs.swf                                     | /unchanged/all/meanSeconds | 30
            ./pod_list.csv                                 | /unchanged/all/meanSeconds | 30
            """)
    void shouldReportEachChangeAndFormatAsJson(String arguments, String field, double value) {
        var output = rehearse(arguments + " -o json");

        assertThat(Json.read(output.substring(output.indexOf('{'))).at(field).asDouble(-1))
                .as(output)
                .isCloseTo(value, offset(0.5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ./history --agents -3                    | The history has 2
            ./history --quota ml                     | Example: --quota
            ./history --weight ml=2                  | no work of role
            ./history --weight <b>ml=0               | weight
            ./history --allocator best               | Use drf or bin-packing
            ./history --plugin ./batch.csv           | not a readable zip
            ./history --pool ./batch.csv             | batch.csv
            ./history --export ./history             | other than the input
            ./history --export ./copy --agents 1     | does not replay
            ./missing                                | does not exist
            ./node_list.csv                          | has no column 'submit'
            """)
    void shouldRejectBadInputWithItsCause(String arguments, String cause) {
        assertThat(rehearse(arguments)).contains(cause).doesNotContain("Internal error");
        assertThat(code).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"10000000, 1, 1, the limit is 50000", "256, 256, 80000, limit of 20000000 tasks"})
    void shouldLimitWhatATraceExpandsTo(int size, int processors, int jobs, String limit) throws IOException {
        Files.writeString(
                directory.resolve("jobs.swf"),
                "; MaxProcs: %d\n".formatted(size)
                        + "1 0 0 6 %d 1 1 1 1 1 1 1 1 1 1 1 1 1\n"
                                .formatted(processors)
                                .repeat(jobs));

        assertThat(rehearse("./jobs.swf")).contains(limit);
    }
}
