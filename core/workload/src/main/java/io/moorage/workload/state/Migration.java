package io.moorage.workload.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Stable;

/** A step that converts a stored record to the next version. It runs on each load until the record changes. */
@Stable
@FunctionalInterface
public interface Migration {
    /** Edits the record's fields in place. If it throws, the record counts as unreadable and stays stored. */
    void apply(ObjectNode fields);
}
