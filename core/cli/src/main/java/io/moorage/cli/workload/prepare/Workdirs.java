package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.spec.SharedFields;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Replaces the local directory in {@code workdir} with the ID of its bundle. */
final class Workdirs implements Preparation {
    private final Map<Path, LocalBundle> bundles = new HashMap<>();
    private final VariableFiles variableFiles;

    Workdirs(VariableFiles variableFiles) {
        this.variableFiles = variableFiles;
    }

    @Override
    public boolean appliesTo(ObjectNode task) {
        return Definition.hasLocalWorkdir(task);
    }

    @Override
    public void stub(ObjectNode task) {
        task.put(SharedFields.WORKDIR, PLACEHOLDER);
    }

    @Override
    public void prepare(ObjectNode task, Destination to) {
        var directory = to.path(
                task, SharedFields.WORKDIR, task.get(SharedFields.WORKDIR).asText());
        var bundle = bundles.computeIfAbsent(
                directory,
                path -> new LocalBundle(
                        to.verb(), to.master(), path, variableFiles.omitFrom(path, ".moorignore", to.verb())));
        task.put(SharedFields.WORKDIR, to.dryRun() ? bundle.id(to.role()) : bundle.upload(to.role()));
    }

    @Override
    public boolean isSlow() {
        return false;
    }
}
