package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskOptions;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The reader of a batch job's task specification. */
final class BatchSpecReader extends SpecReader {
    private static final int ARGUMENTS_MAX = 1024;

    private final Set<String> parameters;

    /** Takes the names of the variables that each run of a stored definition will set. */
    BatchSpecReader(Set<String> parameters) {
        this.parameters = parameters;
    }

    /** Returns a placeholder unless the job has {@code args}, because {@link JobDefinition.Work} has the shell commands. */
    @Override
    protected TaskCommand command(Cursor job) {
        if (!job.has("args")) {
            return TaskCommand.ofShell("");
        }
        if (job.node().at("/container/docker/image").asText().isEmpty()
                || job.node().path("reuse").asBoolean()
                || Stream.of("command", "tasks", "executor").anyMatch(job::has)) {
            job.invalidAt(
                    "args", "Needs an image, and cannot be combined with 'command', 'tasks', 'executor' or 'reuse'.");
        }
        return new TaskCommand("", false, job.texts("args", ARGUMENTS_MAX, JobLimits.COMMAND_LENGTH_MAX));
    }

    @Override
    protected Set<TaskOptions.Field> supportedOptions() {
        return EnumSet.allOf(TaskOptions.Field.class);
    }

    @Override
    protected boolean readsWorkdir() {
        return true;
    }

    /** {@code moor batch run} and the Python client's executor submit the older syntax. */
    @Override
    protected boolean readsPython() {
        return true;
    }

    @Override
    protected MachineChoice machines(Cursor job) {
        return MachineChoice.read(job);
    }

    @Override
    protected RoleClaim claim(Cursor job) {
        return super.claim(job).withRevocable(job.bool("revocable", false));
    }

    @Override
    protected Optional<ContainerSpec> container(Cursor job) {
        return super.container(job).map(given -> {
            if (given.equals(ContainerSpec.PROCESS)
                    && job.node().at("/container/volumes").isEmpty()) {
                job.invalidAt(
                        "container/docker",
                        "A container needs an image or volumes. Specify {\"image\": NAME}, or omit the container.");
            }
            return given.image().isEmpty()
                    ? given
                    : new ContainerSpec(
                            ContainerSpec.Type.DOCKER,
                            given.image(),
                            given.forcePullImage(),
                            given.privileged(),
                            given.parameters(),
                            given.volumes());
        });
    }

    @Override
    protected Optional<Predicate<String>> launchVariables(Cursor job) {
        return Optional.of(launchVariables(job.node(), parameters));
    }

    /** Tests for the variables that the file templates of a job may use. */
    static Predicate<String> launchVariables(JsonNode job, Set<String> parameters) {
        if (job.path("reuse").asBoolean()) {
            // A slot's files are written once for all its indexes.
            return name -> parameters.contains(name)
                    || (JobVariable.exists(name) && !name.equals("MOORAGE_INDEX") && !name.equals("MOORAGE_TRY"));
        }
        return name -> JobVariable.exists(name)
                || parameters.contains(name)
                || job.path("matrix").has(name);
    }
}
