package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Text, links and buttons for a cell, a fact or a line of a page. The parts are separated by spaces, and none is read as markup.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class Content {
    final ArrayNode json = JsonText.array();

    public static Content of(String text) {
        return new Content().text(text);
    }

    /** Adds text, unless it is empty. */
    public Content text(String text) {
        return text.isEmpty() ? this : add("text", text);
    }

    /** Adds small text on a line of its own, unless it is empty. */
    public Content detail(String text) {
        return text.isEmpty() ? this : add("detail", text);
    }

    /** Adds a badge. Common words such as {@code running} or {@code failed} have colors. */
    public Content status(String word) {
        return add("status", word);
    }

    /** Adds a time as its distance from now. */
    public Content time(Instant at) {
        return add("time", at.toString());
    }

    /** Adds a date and time in the user's time zone. */
    public Content date(Instant at) {
        return add("date", at.toString());
    }

    public Content duration(Duration duration) {
        return add("duration", Long.toString(duration.toSeconds()));
    }

    public Content lineBreak() {
        return add("break", "");
    }

    /** Adds a link to an HTTP or HTTPS URL. */
    public Content link(String text, String url) {
        part("link", text).put("url", url);
        return this;
    }

    public Content workload(String text, String kind, String id) {
        part("workload", text).put("kind", kind).put("id", id);
        return this;
    }

    public Content agent(String text, AgentId agent) {
        part("agent", text).put("id", agent.value());
        return this;
    }

    /** Adds a link to a task. Without text, it shows the task's ID. */
    public Content task(String text, TaskOutput task) {
        part("task", text).set("task", task.toJson());
        return this;
    }

    /** Adds a button that shows a task in the section's {@link Section#output}. */
    public Content logs(TaskOutput task) {
        part("logs", "").set("task", task.toJson());
        return this;
    }

    /** Adds a button that downloads the declared outputs of a task that has saved them. */
    public Content outputs(TaskOutput task) {
        part("outputs", "").set("task", task.toJson());
        return this;
    }

    /** Adds a button that kills a task of the workload; see {@link KindPage#killingTasks}. */
    public Content kill(TaskId task) {
        part("kill", "").put("id", task.value());
        return this;
    }

    public Content button(Button button) {
        part("button", "").set("button", button.json);
        return this;
    }

    /** Adds a button that shows how a version of the workload differs from the one before it. */
    public Content changes(String version) {
        part("changes", "").put("id", version);
        return this;
    }

    /** Adds a link that opens a workload of the kind in the editor. */
    public Content edit(String text, String id) {
        part("edit", text).put("id", id);
        return this;
    }

    /** Adds a link that opens a copy of a workload of the kind in the editor. */
    public Content copy(String text, String id) {
        part("copy", text).put("id", id);
        return this;
    }

    /**
     * Adds a bar below its text.
     *
     * @param segments numbers by {@link #status}, from left to right
     */
    public Content progress(String text, long done, long total, List<Map.Entry<String, Integer>> segments) {
        var list = part("progress", text).put("done", done).put("total", total).putArray("segments");
        segments.forEach(one -> list.addObject().put("status", one.getKey()).put("count", one.getValue()));
        return this;
    }

    private Content add(String type, String text) {
        part(type, text);
        return this;
    }

    private ObjectNode part(String type, String text) {
        return json.addObject().put("type", type).put("text", text);
    }
}
