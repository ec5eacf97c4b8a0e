package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskFields;

/** The fields of jobs and workflows. */
final class JobFields {
    static final FieldTable JOB = new FieldTable("job", Field.merge(TaskFields.ALL, NotifyField.FIELD));
    static final FieldTable WORKFLOW = new FieldTable("workflow", Field.merge(TaskFields.ALL, NotifyField.FIELD));

    private JobFields() {}
}
