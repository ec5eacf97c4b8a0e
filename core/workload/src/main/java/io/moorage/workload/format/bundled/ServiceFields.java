package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskFields;

/** The fields of services. */
final class ServiceFields {
    static final FieldTable TABLE = new FieldTable("service", Field.merge(TaskFields.ALL, NotifyField.FIELD));

    private ServiceFields() {}
}
