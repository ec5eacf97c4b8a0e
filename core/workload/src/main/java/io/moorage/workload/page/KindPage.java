package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;

/**
 * A builder for a kind's entry in the console's navigation, its list, and its examples in the editor.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class KindPage {
    /** What the workloads are for. It decides the icon and the place in the navigation, in this order. */
    public enum Purpose {
        /** They consist of other workloads. The console opens on their list if there are any. */
        COMPOSITE,
        /** They must always have a ready task. */
        SERVING,
        SCHEDULED,
        FINITE,
        OTHER,
        /** They are a part of the cluster itself. */
        INFRASTRUCTURE
    }

    private final ObjectNode json = JsonText.object();
    private final List<PageTable<?>> tables = new ArrayList<>();

    /** Starts a list. Kinds with the same title share the list of the first one. */
    public KindPage(String title, String description, Purpose purpose) {
        json.put("title", title).put("description", description).put("purpose", purpose.name());
    }

    /** Sets the first part of the console's addresses, which is {@code workloads/KIND} by default. The console's own pages keep theirs. */
    public KindPage address(String segment) {
        json.put("address", segment);
        return this;
    }

    /** Sets what buttons call a workload, as in "Remove service". */
    public KindPage noun(String noun) {
        json.put("noun", noun);
        return this;
    }

    /**
     * Adds a column after the name and status. By default, the list has {@code ready} and {@code role}.
     *
     * @param key {@code ready}, {@code role}, {@code resources}, {@code changedAt} or a column of the list's entries, which is a time if its
     *     name ends with {@code At}
     */
    public KindPage column(String key, String title) {
        json.withArrayProperty("columns").addObject().put("key", key).put("title", title);
        return this;
    }

    /** Sets the order of the list, which is {@code status} by default. A leading minus sign reverses it. */
    public KindPage sort(String key) {
        json.put("sort", key);
        return this;
    }

    /** Adds a button to each row. In its label, {@code ID} stands for the workload. */
    public KindPage rowButton(Button button) {
        json.set("rowButton", button.json);
        return this;
    }

    /** Replaces the list with a table of the kind's own. Its rows must be limited to the caller's roles. */
    public KindPage list(PageTable<?> table) {
        tables.add(table);
        json.set("list", table.toJson());
        return this;
    }

    /** Offers to upload a directory or a tar archive. The kind's definitions must have the fields {@code archive}, {@code path}, {@code variables} and {@code prune}. */
    public KindPage acceptingArchives() {
        json.put("archives", true);
        return this;
    }

    /** Adds a table below the list. */
    public KindPage table(PageTable<?> table) {
        tables.add(table);
        json.withArrayProperty("tables").add(table.toJson());
        return this;
    }

    /**
     * Adds a definition from which users can start.
     *
     * @param name unique among all kinds
     * @param definition in YAML
     */
    public KindPage example(String name, String title, String definition) {
        json.withArrayProperty("examples")
                .addObject()
                .put("name", name)
                .put("title", title)
                .put("text", definition);
        return this;
    }

    /** Sets advice that the editor shows for an existing workload. */
    public KindPage editing(String advice) {
        json.put("editAdvice", advice);
        return this;
    }

    /** Claims the definitions that have this field, if another kind reads the same format. */
    public KindPage selectedBy(String field) {
        json.put("selectedBy", field);
        return this;
    }

    /** Offers to kill single tasks, through the kind's {@code replace} with {@code force}. */
    public KindPage killingTasks(String consequence) {
        json.put("killConsequence", consequence);
        return this;
    }

    /** Sets the page of the manual that helps with a workload's problems, such as {@code workloads/cron?section=missed-runs}. */
    public KindPage guide(String page) {
        json.put("guide", page);
        return this;
    }

    /** Offers the kind's {@code rebalance}. */
    public KindPage rebalancing() {
        json.put("rebalancing", true);
        return this;
    }

    /** Shows the kind's {@code costs} on the page of usage, as rented machines. */
    public KindPage machineCosts() {
        json.put("machineCosts", true);
        return this;
    }

    @Internal
    public ObjectNode toJson() {
        return json;
    }

    /** Responds with the requested rows of a table. */
    @Internal
    public Response rows(Request request) {
        return PageTable.respond(tables, request);
    }
}
