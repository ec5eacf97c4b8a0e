package io.moorage.cron.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Syntax;

/** Writes a job in the syntax in which it was written. */
public final class StoredForm {
    private StoredForm() {}

    public static ObjectNode of(JobDefinition job) {
        return Syntax.of(job.spec()) == Syntax.FORMAT ? JobFormatWriter.write(job) : JobWriter.write(job);
    }
}
