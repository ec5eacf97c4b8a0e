package io.moorage.cron.model;

import static io.moorage.workload.json.Cursor.NAME_LENGTH_MAX;
import static io.moorage.workload.json.Cursor.VALUE_LENGTH_MAX;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.api.ImageSettings;
import io.moorage.api.NamedNetwork;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.ContainerReader;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.ExecutorSpec;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskOptions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The reader of a task specification in Chronos' syntax. */
final class CronSpecReader extends SpecReader {

    private enum NetworkMode {
        HOST,
        BRIDGE,
        USER
    }

    @Override
    protected TaskCommand command(Cursor job) {
        var line = job.text("command", "", JobLimits.COMMAND_LENGTH_MAX);

        return new TaskCommand(
                line, job.bool("shell", true), job.texts("arguments", JobLimits.ARGUMENTS_MAX, VALUE_LENGTH_MAX));
    }

    @Override
    protected Sizes sizes(Cursor job) {
        return new Sizes(
                size(job, "cpus", 0.1, SpecLimits.CPUS_MAX),
                size(job, "mem", 128, SpecLimits.AMOUNT_MAX),
                size(job, "disk", 256, SpecLimits.AMOUNT_MAX));
    }

    private static double size(Cursor job, String name, double absent, double max) {
        double value = job.number(name, absent, 0, max);
        return value == 0 ? absent : value;
    }

    @Override
    protected Set<TaskOptions.Field> supportedOptions() {
        return EnumSet.allOf(TaskOptions.Field.class);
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
    protected Map<String, String> env(Cursor job) {
        var env = new HashMap<String, String>();
        for (var variable : job.objects("environmentVariables", SpecLimits.ENV_MAX)) {
            var name = variable.text("name", "", VALUE_LENGTH_MAX);
            if (name.contains("=")) {
                job.invalid("Invalid environment variable name '%.60s': must not contain an equals sign.", name);
            }
            // Forms leave a row with an empty name, and no process could read the variable.
            if (name.isEmpty() && (!variable.has("name") || variable.has("secret"))) {
                variable.invalidAt("name", "Must not be empty.");
            } else if (!name.isEmpty() && !variable.has("secret")) {
                env.put(name, variable.text("value", "", VALUE_LENGTH_MAX));
            }
        }
        return env;
    }

    /** Reads either of Chronos' two forms. A job that was read from the API has both. */
    @Override
    protected List<FetchUri> fetch(Cursor job) {
        var fetch = fetchEntries(job, "output_file");
        var uris = uris(job);
        if (!fetch.isEmpty()
                && !uris.isEmpty()
                && !fetch.stream().map(uri -> FetchUri.of(uri.value())).toList().equals(uris)) {
            job.invalid("Fields 'fetch' and 'uris' conflict. Specify only one of them.");
        }
        var files = UrlCommand.withProgram(job.get("command").asText(), fetch.isEmpty() ? uris : fetch);
        if (files.size() > SpecLimits.URIS_MAX) {
            job.invalid("Too many files to fetch, including the command (limit %d).", SpecLimits.URIS_MAX);
        }
        return files;
    }

    /** Treats root as the default user, because Chronos writes it into every job that names none. */
    @Override
    protected Optional<String> user(Cursor job) {
        return userName(job, "runAsUser").filter(name -> !name.equals("root"));
    }

    @Override
    protected Optional<ExecutorSpec> executor(Cursor job) {
        return job.text("executor", VALUE_LENGTH_MAX)
                .filter(program -> !program.isBlank())
                .map(program -> new ExecutorSpec.WithData(
                        program,
                        job.text("executorFlags", "", VALUE_LENGTH_MAX),
                        job.text("taskInfoData", "", JobLimits.COMMAND_LENGTH_MAX)));
    }

    @Override
    protected Optional<ContainerSpec> container(Cursor job) {
        return job.object("container").filter(given -> !given.node().isEmpty()).map(container -> {
            var type = container.choice("type", ContainerSpec.Type.class, ContainerSpec.Type.DOCKER);
            var image = container.text("image", VALUE_LENGTH_MAX).filter(name -> !name.isBlank());
            if (image.isEmpty() && type == ContainerSpec.Type.DOCKER) {
                job.invalid("A container needs an image. Specify the image name, or type MESOS for a process.");
            }
            dropAnonymousVolumes(container);
            return new ContainerSpec(
                    type,
                    image.orElse(""),
                    container.bool("forcePullImage", false),
                    false,
                    ContainerReader.parameters(container),
                    ContainerReader.volumes(container),
                    ExternalVolumeJson.readAll(container, image.isPresent()),
                    ImageSettings.NONE);
        });
    }

    @Override
    protected NetworkSpec network(Cursor job) {
        return job.object("container").map(CronSpecReader::containerNetwork).orElse(NetworkSpec.HOST);
    }

    private static NetworkSpec containerNetwork(Cursor container) {

        var mode = container.choice("network", NetworkMode.class, NetworkMode.HOST);
        var name = container.text("networkName", "", NAME_LENGTH_MAX);
        var named = new ArrayList<NamedNetwork>();
        container.objects("networkInfos", SpecLimits.NETWORKS_MAX).forEach(info -> named.add(networkInfo(info)));
        if (!name.isEmpty() && named.stream().noneMatch(info -> info.name().equals(name))) {
            named.addFirst(ContainerReader.namedNetwork(container, "networkName", Map.of()));
        }
        if (named.size() > SpecLimits.NETWORKS_MAX) {
            container.invalidAt("networkName", "Too many networks (limit %d).", SpecLimits.NETWORKS_MAX);
        }
        if (!named.isEmpty()) {
            return NetworkSpec.of(named);
        }
        // Chronos accepts USER without a name, and passes the mode on only for Docker containers.
        boolean ignored =
                mode == NetworkMode.USER && container.get("type").asText().equalsIgnoreCase("MESOS");
        return mode == NetworkMode.HOST || ignored ? NetworkSpec.HOST : NetworkSpec.BRIDGE;
    }

    private static NamedNetwork networkInfo(Cursor info) {

        var labels = new HashMap<String, String>();
        for (var label : info.objects("labels", SpecLimits.NETWORK_LABELS_MAX)) {
            labels.put(label.requiredText("key", NAME_LENGTH_MAX), label.text("value", "", VALUE_LENGTH_MAX));
        }
        return ContainerReader.namedNetwork(info, "name", labels);
    }

    /** A volume without a source lasts as long as its container, so the container's own file system serves instead. Only stored jobs have one. */
    private static void dropAnonymousVolumes(Cursor container) {
        if (container.get("volumes") instanceof ArrayNode volumes) {
            for (var volume : volumes) {
                if (volume instanceof ObjectNode fields) {
                    fields.remove("persistent"); // Chronos ignores this field of Marathon.
                }
            }
            volumes.removeIf(volume -> volume.hasNonNull("containerPath")
                    && volume.propertyStream()
                            .allMatch(field -> field.getValue().isNull()
                                    || Set.of("containerPath", "mode").contains(field.getKey())));
        }
    }

    @Override
    protected Optional<Predicate<String>> launchVariables(Cursor job) {
        return Optional.of(RunVariable::alwaysSet);
    }
}
