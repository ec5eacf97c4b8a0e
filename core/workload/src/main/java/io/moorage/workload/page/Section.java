package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A card or a tab of a {@link Page}. It shows its facts, lines, graph, timeline, table and output, in this order.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class Section {
    final ObjectNode json = JsonText.object();
    Optional<PageTable<?>> table = Optional.empty();

    Section(String title) {
        json.put("title", title);
    }

    /** Sets the buttons beside the title of a card. */
    public Section buttons(Content buttons) {
        json.set("buttons", buttons.json);
        return this;
    }

    /** Starts the facts with the schedule, command, image and resources in the workload's definition. */
    public Section definitionFacts() {
        json.put("definitionFacts", true);
        return this;
    }

    /** Adds a fact, unless its value is empty. */
    public Section fact(String name, Content value) {
        if (!value.json.isEmpty()) {
            json.withArrayProperty("facts").addObject().put("name", name).set("value", value.json);
        }
        return this;
    }

    public Section fact(String name, String value) {
        return fact(name, Content.of(value));
    }

    public Section line(Content line) {
        json.withArrayProperty("lines").add(line.json);
        return this;
    }

    /**
     * Adds a workload of the same kind to a graph of dependencies.
     *
     * @param parents the names of other nodes, each with its condition, which is empty if the parent must succeed
     */
    public Section node(String name, String id, String status, String detail, Map<String, String> parents) {
        var list = json.withArrayProperty("nodes")
                .addObject()
                .put("name", name)
                .put("id", id)
                .put("status", status)
                .put("detail", detail)
                .putArray("parents");
        parents.forEach(
                (parent, condition) -> list.addObject().put("name", parent).put("condition", condition));
        return this;
    }

    /**
     * Adds a bar to a timeline.
     *
     * @param end empty while it lasts
     * @param target its first link to a task or workload is the bar's link
     */
    public Section span(String lane, String status, Instant start, Optional<Instant> end, Content target) {
        var span = json.withArrayProperty("spans")
                .addObject()
                .put("lane", lane)
                .put("status", status)
                .put("start", start.toString());
        end.ifPresent(at -> span.put("end", at.toString()));
        span.set("target", target.json);
        return this;
    }

    /** Adds to the timeline the latest tasks that the master lists for a workload, if their IDs contain the text. */
    public Section taskSpans(String workload, String text, Instant since) {
        json.putObject("taskSpans").put("workload", workload).put("text", text).put("since", since.toString());
        return this;
    }

    public Section table(PageTable<?> value) {
        table = Optional.of(value);
        json.set("table", value.toJson());
        return this;
    }

    /** Shows the logs and files of the task that the user chooses with {@link Content#logs}, and until then of this one. */
    public Section output(Optional<TaskOutput> first) {
        var output = json.withObjectProperty("output");
        first.ifPresent(task -> output.set("first", task.toJson()));
        return this;
    }

    /** Offers to show the logs of a few tasks together, which are the oldest of {@code total} instances. */
    public Section combinedOutput(List<TaskOutput> tasks, int total) {
        var combined = json.withObjectProperty("output").putObject("instances").put("total", total);
        tasks.stream().map(TaskOutput::toJson).forEach(combined.putArray("tasks")::add);
        return this;
    }
}
