package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A builder for the page of one workload. It replaces the console's tabs for the report's components and tasks. The console adds
 * the status and its causes, a button for each action, past tasks, usage, events, versions and the definition.
 *
 * <p>The console polls the page, so its size must not grow with the workload. Put long lists into a {@link PageTable}. Callers that
 * may only read see it too, so it must not contain the values of variables or secrets.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class Page {
    private final ObjectNode json = JsonText.object();
    private final List<Section> sections = new ArrayList<>();

    /** Starts a page with the line below its title. */
    public Page(Content summary) {
        json.set("summary", summary.json);
        List.of("buttons", "placedActions", "notices", "reasons", "cards", "tabs")
                .forEach(json::putArray);
    }

    /** Names the workload of the same kind of which this one is a part. The page shows that one's definition. */
    public Page partOf(String title, String id) {
        json.putObject("parent").put("title", title).put("id", id);
        return this;
    }

    /** Replaces the status that the list shows, for a workload that is not in the list. */
    public Page status(String word) {
        json.put("status", word);
        return this;
    }

    /** Sets the first buttons beside the title. */
    public Page buttons(Content buttons) {
        json.set("buttons", buttons.json);
        return this;
    }

    /** Omits the default buttons of actions for which the page has its own. */
    public Page placing(String... actions) {
        List.of(actions).forEach(json.withArrayProperty("placedActions")::add);
        return this;
    }

    /** Offers to scale the workload's only scalable component, with advice on the number. */
    public Page scalable(String advice) {
        json.put("scaling", advice);
        return this;
    }

    /** Sets the verb and the consequence of a removal. */
    public Page removal(String verb, String consequence) {
        json.putObject("removal").put("verb", verb).put("consequence", consequence);
        return this;
    }

    /** Offers a removal that also deletes data. */
    public Page purge(String consequence) {
        json.put("purge", consequence);
        return this;
    }

    /** Adds an error message at the top. */
    public Page notice(String sentence) {
        json.withArrayProperty("notices").add(sentence);
        return this;
    }

    /** Adds a sentence on what the workload does now. Such sentences replace its status message. */
    public Page reason(String sentence) {
        json.withArrayProperty("reasons").add(sentence);
        return this;
    }

    /** Sets text and buttons that follow the causes of the status. */
    public Page advice(Content advice) {
        json.set("advice", advice.json);
        return this;
    }

    /** Offers the report on why tasks wait for an offer. */
    public Page waiting() {
        json.put("waiting", true);
        return this;
    }

    /** Leads with a failure and the last lines of its task. */
    public Page failure(String cause, Optional<TaskOutput> task) {
        var failure = json.putObject("failure").put("cause", cause);
        task.ifPresent(output -> failure.set("task", output.toJson()));
        return this;
    }

    /** Does the same for a task of a child, which belongs to another framework. */
    public Page failure(String cause, TaskOutput task, FrameworkId framework) {
        failure(cause, Optional.of(task));
        json.withObject("/failure").put("frameworkId", framework.value());
        return this;
    }

    /**
     * Shows the workload's names, ports, routes and certificates.
     *
     * @param path of its entry in the catalog of services
     * @param dnsName its name outside the cluster's own network; empty to show none
     */
    public Page addresses(String path, String dnsName) {
        json.putObject("addresses").put("path", path).put("dnsName", dnsName);
        return this;
    }

    /** Adds a fact to the summary of the definition. */
    public Page definitionFact(String name, String value) {
        json.withArrayProperty("definitionFacts").addObject().put("name", name).put("value", value);
        return this;
    }

    /** Adds a section above the tabs. */
    public Section card(String title) {
        return add("cards", new Section(title));
    }

    /** Adds a tab, whose ID appears in the console's address. One with the ID {@code history} replaces the list of versions. */
    public Section tab(String id, String title) {
        var section = new Section(title);
        section.json.put("id", id);
        return add("tabs", section);
    }

    @Internal
    public ObjectNode toJson() {
        return json;
    }

    /** Responds with the requested rows of a table. */
    @Internal
    public Response rows(Request request) {
        return PageTable.respond(
                sections.stream()
                        .<PageTable<?>>flatMap(section -> section.table.stream())
                        .toList(),
                request);
    }

    private Section add(String list, Section section) {
        sections.add(section);
        json.withArrayProperty(list).add(section.json);
        return section;
    }
}
