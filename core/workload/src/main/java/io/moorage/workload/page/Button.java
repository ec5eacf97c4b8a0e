package io.moorage.workload.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A button that runs one of the kind's actions. Only users who may change the kind see it. After a dialog, the console opens the
 * workload of the same kind whose ID the action's output has in {@code created} or {@code id}.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class Button {
    /** How a dialog reads a value. */
    public enum Input {
        TEXT,
        DATE,
        /** An object, written as one {@code NAME=VALUE} per line. */
        PAIRS,
        /** One of the options of {@link #choice}. */
        CHOICE
    }

    final ObjectNode json = JsonText.object();

    /** Creates a button that runs the action on the page's workload at once. */
    public Button(String text, String action) {
        json.put("text", text).put("action", action);
    }

    /** Sets a name for screen readers and messages, which tells the button from those in other rows. */
    public Button labelled(String label) {
        json.put("label", label);
        return this;
    }

    /** Runs the action on another workload of the kind. */
    public Button on(String id) {
        json.put("id", id);
        return this;
    }

    public Button argument(String name, String value) {
        json.withObjectProperty("arguments").put(name, value);
        return this;
    }

    public Button argument(String name, int value) {
        json.withObjectProperty("arguments").put(name, value);
        return this;
    }

    /** Opens a dialog first, with an explanation and the text of the button that confirms. */
    public Button asking(String explanation, String submit) {
        json.put("explanation", explanation).put("submit", submit);
        return this;
    }

    /**
     * Adds an input to the dialog. It is required unless it has a default, which is left to the action.
     *
     * @param argument its name, or {@code NAME.KEY} for an entry of an object
     */
    public Button input(String argument, String label, Input type, Optional<String> byDefault) {
        var input = json.withArrayProperty("inputs")
                .addObject()
                .put("argument", argument)
                .put("label", label)
                .put("type", type.name());
        byDefault.ifPresent(value -> input.put("default", value));
        return this;
    }

    /**
     * Adds a choice to the dialog. The first option is preselected.
     *
     * @param options the argument's values, each with its text
     */
    public Button choice(String argument, String label, List<Map.Entry<String, String>> options) {
        var list = json.withArrayProperty("inputs")
                .addObject()
                .put("argument", argument)
                .put("label", label)
                .put("type", Input.CHOICE.name())
                .putArray("options");
        options.forEach(option -> list.addObject().put("value", option.getKey()).put("text", option.getValue()));
        return this;
    }
}
