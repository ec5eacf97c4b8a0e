package io.moorage.batch.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.offer.Sizes;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobReaderTest {
    private static final String SMALL = "'id':'sweep','command':'x','array':2";

    private static JsonNode json(String text) {
        return switch (JsonText.parse(text.replace('\'', '"'))) {
            case Parsed.Document document -> document.node();
            case Parsed.Malformed malformed -> throw new AssertionError(malformed.sentence());
        };
    }

    private static JobDefinition read(String text) {
        return switch (JobReader.read(json(text))) {
            case Result.Ok<JobDefinition> ok -> ok.value();
            case Result.Refused<JobDefinition> refused ->
                throw new AssertionError(refused.refusal().toString());
        };
    }

    private static String refusal(String text) {
        return switch (JobReader.read(json(text))) {
            case Result.Ok<JobDefinition> ok -> throw new AssertionError("taken: " + ok.value());
            case Result.Refused<JobDefinition> refused ->
                refused.refusal().details().stream()
                        .map(problem -> problem.path() + " " + problem.error())
                        .collect(Collectors.joining("\n", refused.refusal().message() + "\n", ""));
        };
    }

    @Test
    void shouldFillInEveryDefault() {
        // when
        var job = read("{" + SMALL + "}");
        // then
        assertThat(job.tasks()).isEqualTo(2);
        assertThat(job.concurrency()).isEqualTo(JobLimits.CONCURRENCY_DEFAULT);
        assertThat(job.spec().sizes()).isEqualTo(new Sizes(1, 128, 0));
        assertThat(job.retry()).isEqualTo(RetryPolicy.NEVER);
        assertThat(job.timeoutSeconds()).isEmpty();
        assertThat(job.spec().container()).isEmpty();
    }

    @Test
    void shouldReadWhatItWrites() {
        // given
        var indexed = read(
                "{'id':'a','command':'x','array':'3-20:4','concurrency':5,'cpus':0.25,'mem':32,'disk':1,'timeoutSeconds':9,"
                        + "'retry':{'attempts':4,'exitCodes':[75,1]},'env':{'K':'v'},'constraints':[['zone','IS','east']],"
                        + "'container':{'type':'DOCKER','docker':{'image':'i','forcePullImage':true,'privileged':true,"
                        + "'parameters':[{'key':'k','value':'v'}]},'volumes':[{'containerPath':'/c','hostPath':'/h','mode':'RO'}]},"
                        + "'after':['b','c'],'forgetAfterSeconds':60}");
        var listed = read("{'id':'b','tasks':['one','two']}");
        // when, then
        assertThat(read(JsonText.print(JobWriter.write(indexed)))).isEqualTo(indexed);
        assertThat(read(JsonText.print(JobWriter.write(listed)))).isEqualTo(listed);
        assertThat(indexed.work().range()).isEqualTo(new IndexRange(3, 19, 4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'array':10000000               | /array Invalid value 10000000: must be an integer from 1 to 200000
            'array':'0-9999999'            | /array Too many tasks: 10000000 (limit 200000). Split the work into several jobs.
            'array':'0-99999999999'        | /array The value is "0-99999999999", but must be a count such as 100, or a range
            'array':'9-1'                  | /array The value is "9-1", but must be
            'array':'0-9:0'                | /array The value is "0-9:0", but must be
            'array':'0-9%2'                | /array The value is "0-9%2", but must be
            'array':0                      | /array Invalid value 0: must be
            'array':2.5                    | /array Invalid value 2.5: must be
            'array':1e999                  | /array Invalid value
            'id':'a//b'                    | /id Invalid job ID 'a//b'
            'id':'läuft'                   | /id Invalid job ID 'läuft'
            'id':''                        | /id Invalid job ID ''
            'id':'..'                      | /id Invalid job ID '..'
            'id':7                         | /id Must be a string. Put the value in quotes.
            'id':null                      | /id Is missing.
            'cpus':'0.1'                   | Write it without quotes
            'gang':'true'                  | /gang Must be true or false. Write it without quotes.
            'gang':'True'                  | /gang Must be true or false. Write it without quotes and in lower case.
            'command':' '                  | /command Must not be empty.
            'command':'a\\u0000b'           | /command Must not contain a NUL character
            'tasks':['a']                  | /command Cannot be combined with 'tasks'
            'concurrency':0                | /concurrency Invalid value 0: must be an integer from 1 to 5000
            'concurrency':5001             | /concurrency Invalid value 5001
            'concurrency':'many'           | /concurrency Invalid value "many"
            'cpus':'NaN'                   | /cpus Invalid value "NaN": must be a number from 0.001 to 1000000
            'cpus':0                       | /cpus Invalid value 0
            'cpus':-1                      | /cpus Invalid value -1
            'mem':1e300                    | /mem Invalid value
            'disk':-0.5                    | /disk Invalid value -0.5
            'timeoutSeconds':0             | /timeoutSeconds Invalid value 0
            'timeoutSeconds':0.000000001   | /timeoutSeconds Invalid value
            'retry':{}                     | /retry/attempts Specify the total number of attempts per task, from 1 to 100.
            'retry':{'exitCodes':[1]}      | /retry/attempts Specify the total number of attempts per task
            'retry':{'attempts':-1}        | /retry/attempts Invalid value -1: must be an integer from 1 to 100
            'retry':{'attempts':1000000000}| /retry/attempts Invalid value 1000000000
            'retry':{'attempts':2,'exitCodes':[0]}  | /retry/exitCodes Invalid failure exit code 0
            'retry':{'attempts':2,'exitCodes':[]}   | /retry/exitCodes Must list at least one exit code.
            'retry':{'attempts':2,'delay':1}        | /retry/delay Unknown field. Valid fields: [attempts, exitCodes]
            'retry':5                      | /retry Must be an object.
            'after':['a b']                | /after 'a b' must be the ID of another job.
            'after':'a'                    | /after Must be a list.
            'forgetAfterSeconds':0         | /forgetAfterSeconds Invalid value 0
            'env':{'A=B':'x'}              | /env The name 'A=B' must have
            'env':{'A':1}                  | /env/A Must be a string.
            'concurency':3                 | /concurency Unknown field. Valid fields:
            'constraints':[['a','NEAR']]   | /constraints/0 Unknown operator 'NEAR'
            'constraints':'a'              | /constraints Must be a list.
            'container':{}                 | /container/docker A container needs an image
            'container':{'docker':{'image':''}}     | /container/docker/image Must not be empty.
            'container':{'docker':{'image':'i','credential':{}}} | /container/docker/credential Unknown field
            'container':{'docker':{'image':'i'},'volumes':[{'containerPath':'/c'}]} | /container/volumes/0/hostPath Must not be empty.
            """)
    void shouldRefuseWithAPathAndASentence(String field, String expected) {
        // given
        var name = field.substring(0, field.indexOf(':'));
        var others = SMALL.replaceAll(name + ":('[^']*'|[0-9]+)(,|$)", "");
        // when
        var refusal = refusal("{" + others + (others.isEmpty() || others.endsWith(",") ? "" : ",") + field + "}");
        // then
        assertThat(refusal).contains(expected.strip());
    }

    @Test
    void shouldRefuseWhatIsNoJob() {
        assertThat(refusal("[]")).contains("The job definition must be a JSON object");
        assertThat(refusal("{}")).contains("/id", "/command Must not be empty.").doesNotContain("/array");
        assertThat(refusal("{'id':'a','tasks':[]}")).contains("/tasks Must be a list of 1 to 10000 non-empty commands");
        assertThat(refusal("{'id':'a','tasks':['x','']}")).contains("/tasks Must be a list");
        assertThat(refusal("{'id':'a','tasks':[" + "'x',".repeat(10_000) + "'x']}"))
                .contains("/tasks Too many entries: 10001 (limit 10000).");
    }
}
