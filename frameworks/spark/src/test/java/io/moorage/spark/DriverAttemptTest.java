package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class DriverAttemptTest {
    private final ObjectNode response = JsonNodeFactory.instance.objectNode();

    @Test
    void shouldSelectOnlyTheEarlierFrameworksOfItsJobAndRole() {
        add("crashed", "red", "job/9");
        add("preempted", "red", "job/10");
        add("own", "red", "job/10");
        add("successor", "red", "job/11");
        add("other job", "red", "job-2/1");
        add("other role", "blue", "job/1");
        add("malformed", "red", "job/99999999999");

        assertThat(DriverAttempt.parse("job/10").earlier(response, "red", "own"))
                .containsExactly("crashed", "preempted");
    }

    private void add(String id, String role, String attempt) {
        var info = response.withArray("/get_frameworks/frameworks").addObject().putObject("framework_info");
        info.putObject("id").put("value", id);
        info.putArray("roles").add(role);
        info.withArray("/labels/labels")
                .addObject()
                .put("key", DriverAttempt.LABEL)
                .put("value", attempt);
    }
}
