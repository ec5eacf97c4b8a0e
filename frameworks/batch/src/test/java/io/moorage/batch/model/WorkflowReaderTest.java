package io.moorage.batch.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.framework.model.Result;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowReaderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'name':'a','after':['b']},{'name':'b','inputs':['a']} | /steps/1/inputs | cycle: a -> b -> a
            {'name':'a','afterAlways':['a']} | /steps/0/afterAlways | cycle: a -> a
            {'name':'a','afterFailure':['typo']} | /steps/0/afterFailure | Unknown step 'typo'
            {'name':'a'},{'name':'a'} | /steps/1/name | also named
            {'name':'a/b'} | /steps/0/name | ASCII letters
            "" | /steps | at least one
            {'name':'a','role':'other'} | /steps/0/role | in the workflow
            {'name':'a','outputs':['../x']} | /steps/0/outputs | inside the sandbox
            {'name':'a','outputs':['/x']} | /steps/0/outputs | inside the sandbox
            {'name':'a','outputs':['*.jar']} | /steps/0/outputs | wildcards
            {'name':'a','outputs':['x'],'executor':'e'} | /steps/0/executor | Cannot be combined
            {'name':'a'},{'name':'b','inputs':['a']} | /steps/1/inputs | no outputs
            {'name':'a','array':2001,'outputs':['x']},{'name':'b','after':['a']} | /steps/1/inputs | limit 2000
            {'name':'a','array':200000},{'name':'b'} | /steps | Too many tasks
            {'name':'a','matrix':{'A':[]}} | /steps/0/matrix | list of values
            {'name':'a','matrix':{'A-B':[1]}} | /steps/0/matrix/A-B | environment variable
            {'name':'a','matrix':{'A':[1]},'array':2} | /steps/0/array | Cannot be combined
            {'name':'a','gang':true,'array':257} | /steps/0/gang | limit 256
            {'name':'a','gang':true,'array':3,'concurrency':2} | /steps/0/concurrency | at least 3
            {'name':'a','ouputs':['x']} | /steps/0/ouputs | Unknown field
            """)
    void shouldRejectWithThePlaceAndCause(String steps, String path, String cause) {
        assertThat(read(steps))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.refusal().details())
                                .singleElement()
                                .satisfies(problem -> {
                                    assertThat(problem.path()).isEqualTo(path);
                                    assertThat(problem.error()).contains(cause);
                                }));
    }

    @Test
    void shouldRejectAMatrixWhoseSizeOverflows() {
        var parameters =
                IntStream.range(0, 32).mapToObj("'P%d':[1,2,3,4]"::formatted).collect(Collectors.joining(","));

        assertThat(read("{'name':'a','matrix':{%s}}".formatted(parameters)).toString())
                .contains("Too many combinations: 18446744073709551616");
    }

    @Test
    void shouldSortAnyAcyclicGraphAndReadWhatItWrites() {
        var random = new Random(1);
        for (int round = 0; round < 100; round++) {
            var steps = new ArrayList<>(List.of("{'name':'s0','outputs':['o']}"));
            for (int i = 1; i < 8; i++) {
                steps.add("{'name':'s%d','outputs':['o'],'%s':['s%d','s%d']}"
                        .formatted(i, Step.EDGES.get(random.nextInt(4)), random.nextInt(i), random.nextInt(i)));
            }
            Collections.shuffle(steps, random);

            var result = (Result.Ok<List<JobDefinition>>) read(String.join(",", steps));

            var earlier = new HashSet<String>();
            for (var job : result.value()) {
                assertThat(job.step().orElseThrow().dependencies())
                        .as("%s", steps)
                        .isSubsetOf(earlier);
                earlier.add(job.step().orElseThrow().name());
            }
            assertThat(WorkflowReader.read(JobWriter.writeWorkflow("w", result.value())))
                    .isEqualTo(result);
        }
    }

    @Test
    void shouldNameAStepForAnyValueOfTheWrongType() {
        for (var field :
                List.of("name", "after", "afterFailure", "inputs", "outputs", "matrix", "gang", "priority", "env")) {
            for (var value : List.of("1.5", "[null]", "[[]]", "{'~':{}}", "''")) {
                var name = field.equals("name") ? "" : "'name':'a',";
                assertThat(read("{%s'%s':%s}".formatted(name, field, value)).toString())
                        .contains("path=/steps/0/" + field);
            }
        }
    }

    private static Result<List<JobDefinition>> read(String steps) {
        var text = "{'id':'w','command':'x','steps':[%s]}".formatted(steps).replace('\'', '"');
        return WorkflowReader.read(((Parsed.Document) JsonText.parse(text)).node());
    }
}
