package io.moorage.endpoints.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class JsonLogsTest {
    @Test
    void shouldWriteQuotedIdsAsFieldsAndAStackTraceOnOneLine() {
        var entry = new LogRecord(Level.WARNING, "Task ''{0}'' failed on agent ''A1'':\n\"task ''other''\"");
        entry.setParameters(new Object[] {"web.1"});
        entry.setThrown(new IllegalStateException("broken"));

        var line = new JsonLogs.PluginFormatter().format(entry);

        assertThat(line).hasLineCount(1).endsWith("\n");
        var json = new JsonObject(line);
        assertThat(json.getMap())
                .containsEntry("level", "WARN")
                .containsEntry("task_id", "web.1")
                .containsEntry("agent_id", "A1")
                .containsEntry("message", "Task 'web.1' failed on agent 'A1':\n\"task 'other'\"");
        assertThat(json.getString("exception")).contains("IllegalStateException: broken", "JsonLogsTest");
    }
}
