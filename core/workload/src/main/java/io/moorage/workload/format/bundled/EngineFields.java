package io.moorage.workload.format.bundled;

import io.moorage.workload.format.FieldTable;
import io.moorage.workload.spec.NotifyField;
import java.util.List;

/** The fields of engines. */
final class EngineFields {
    static final FieldTable TABLE = new FieldTable("engine", List.of(NotifyField.FIELD));

    private EngineFields() {}
}
