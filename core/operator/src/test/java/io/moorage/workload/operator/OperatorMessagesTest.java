package io.moorage.workload.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.RecordMapper;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator in another language reads and writes this JSON. */
class OperatorMessagesTest {
    private static final String REQUEST = """
            {"target": "t1", "action": "", "arguments": ["true"], "everySeconds": 2}""";

    @Test
    void shouldReadAndWriteAnInput() {
        assertRoundTrip(OperatorInput.class, """
                {"id": "cache", "role": "shop", "now": "2027-01-01T00:00:00Z", "definition": {"instances": 2}, "status": null,
                 "children": [{"kind": "service", "id": "cache/node", "definition": {"port": 1}, "exists": true, "current": true,
                   "modified": false, "state": "READY", "message": "", "status": {"primary": 0},
                   "token": "r1", "stage": "SUBMITTED", "report": {"ready": 1},
                   "instances": [{"task": "t1", "agent": "a1", "state": "TASK_RUNNING", "index": 0, "host": "10.0.0.1",
                     "ports": [{"name": "", "number": 31000}], "ready": true,
                     "stop": {"reason": "DRAIN", "deadline": "2027-01-01T00:10:00Z", "allowed": false}}]}],
                 "results": [{"request": %s, "outcome": {"exitCode": 0, "output": "", "error": "", "at": "2027-01-01T00:00:00Z"}}],
                 "actions": {"switchover": {}}, "refusal": null,
                 "submission": {"number": 2, "author": "ops", "at": "2027-01-01T00:00:00Z"}, "trial": false, "records": {"a": 1}}""".formatted(REQUEST));
    }

    @Test
    void shouldReadAndWriteAnOutput() {
        assertRoundTrip(OperatorOutput.class, """
                {"status": {"primary": 1},
                 "children": [{"kind": "service", "id": "cache/node", "definition": {"port": 1}, "revert": false, "takeOver": false,
                               "once": {"token": "r1", "parameters": {"retry": ["true"]}}}],
                 "addresses": [{"name": "", "port": 6379, "to": [{"host": "10.0.0.1", "port": 31000}],
                                "routes": ["example.org/api"]}],
                 "requests": [%s], "allowedStops": ["t1"], "actions": {"switchover": {"state": "SUCCEEDED", "message": "Done.", "output": null}},
                 "state": "STARTING", "message": "Switching over.", "notes": ["A note."], "askAgainAt": null,
                 "records": {"a": 1}, "verdict": {"needed": true, "response": {}}, "remove": false}""".formatted(REQUEST));
    }

    @Test
    void shouldReadANullAsAnEmptyStatus() {
        assertThat(new RecordMapper()
                        .read(parse("{\"status\": null}"), OperatorInput.class)
                        .status())
                .isEmpty();
    }

    @Test
    void shouldDeclareAJobAsTheKindThatRunsIt() {
        var mapper = new RecordMapper();
        var context = new Context(mapper.read(parse("{}"), OperatorInput.class), mapper);

        var once = context.child("job", "seed", Map.of());
        var scheduled = context.child("workflow", "tidy", Map.of("schedule", "@daily"));

        assertThat(once.name()).isEqualTo("batch:seed");
        assertThat(once.definition()).isEqualTo(parse("{\"kind\": \"job\"}"));
        assertThat(scheduled.name()).isEqualTo("cron:tidy");
        assertThat(context.child("service", "web", Map.of()).definition()).isEmpty();
    }

    private static void assertRoundTrip(Class<? extends Record> type, String text) {
        var mapper = new RecordMapper();
        var json = parse(text);

        assertThat(parse(mapper.write(mapper.read(json, type)).toString())).isEqualTo(json);
    }

    private static JsonNode parse(String text) {
        return ((Parsed.Document) JsonText.parse(text)).node();
    }
}
