package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workdir.Git;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.FileTemplate;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.codec.text.SourceMap;
import io.moorage.protocol.api.SecretApi;
import io.moorage.workload.child.Owner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The translation of a Compose file for {@code moor run} and {@code moor convert}, against what the cluster has. */
public final class ComposeRun implements DefinitionFile.Translator {
    private final AskingVerb verb;
    private final String file;
    private final Map<String, String> environment;
    private final Flags flags;
    private final Optional<Instant> now;
    private final Set<String> warned = new HashSet<>();
    private final Map<String, String> origins = new HashMap<>();
    private List<ProjectSecrets.Secret> secrets = List.of();
    private Optional<Result> result = Optional.empty();

    /**
     * The flags of {@code moor run}.
     *
     * @param takeOver whether the file may replace services from another source
     * @param application returns the ID of the application for a project's name
     */
    public record Flags(boolean takeOver, boolean prune, UnaryOperator<String> application) {}

    /**
     * A translated project.
     *
     * @param source names its repository or directory
     * @param usesVariables whether its definitions depend on the caller's variables
     */
    public record Result(String application, String source, boolean usesVariables) {}

    /** The {@code variables} override the environment. */
    public ComposeRun(AskingVerb verb, String file, Map<String, String> variables, Flags flags) {
        this(verb, file, variables, flags, Optional.of(verb.now()));
    }

    private ComposeRun(
            AskingVerb verb, String file, Map<String, String> variables, Flags flags, Optional<Instant> now) {
        this.verb = verb;
        this.file = file;
        this.flags = flags;
        this.now = now;
        environment = new HashMap<>(verb.invocation().environment());
        environment.putAll(variables);
    }

    /** Returns the definitions of a Compose file, or empty if the text is something else. */
    public static Optional<List<JsonNode>> convert(
            AskingVerb verb, String file, String text, Map<String, String> variables) {
        var source = new SourceMap();
        if (!Project.isCompose(DefinitionFile.documents(file, text, source), source)) {
            return Optional.empty();
        }
        var translator = new ComposeRun(verb, file, variables, new Flags(false, false, name -> name), Optional.empty());
        return Optional.of(DefinitionFile.parse(file, text, Optional.empty(), verb::warn, translator).stream()
                .map(definition -> FileTemplate.escape(definition.json()))
                .toList());
    }

    @Override
    public Optional<JsonNode> translate(List<JsonNode> documents, SourceMap source) {
        if (!Project.isCompose(documents, source)) {
            return Optional.empty();
        }
        var directory = Path.of(file).toAbsolutePath().resolveSibling(".").normalize();
        var local = new LocalFiles(directory, verb.invocation().home());
        var inputs = new Project.Inputs(file, local, environment, now, new Master(verb.master(), flags), this::warn);
        var translated = new Project(documents.getFirst(), source, inputs);
        if (now.isPresent()) {
            claim(translated);
            secrets = translated.secrets();
        } else {
            translated
                    .secrets()
                    .forEach(secret ->
                            warn("The definitions need the secret '%1$s'. Set it with 'moor secret set %1$s%2$s'."
                                    .formatted(
                                            secret.name(),
                                            secret.role()
                                                    .map(" --role "::concat)
                                                    .orElse(""))));
        }
        return Optional.of(translated.json());
    }

    /** Returns the project, or empty if the file was not a Compose file. */
    public Optional<Result> result() {
        return result;
    }

    private Optional<String> role(ProjectSecrets.Secret secret) {
        return result.flatMap(project -> Environment.ofId(project.application()))
                .map(copy -> copy.role(new Role(secret.role().orElseGet(() -> LocalBundle.defaultRole(verb.master()))))
                        .value())
                .or(secret::role);
    }

    public boolean hasSecrets() {
        return !secrets.isEmpty();
    }

    /** Stores the secrets of the translated file, if any. A service restarts only if a value has changed. */
    public void storeSecrets() {
        for (var secret : secrets) {
            var request = ApiRequest.of(SecretApi.SET_SECRET, secret.name());
            verb.master()
                    .send(role(secret)
                            .map(role -> request.query("role", role))
                            .orElse(request)
                            .with(new SecretApi.SecretValue(Optional.empty(), Optional.of(secret.base64()))))
                    .orFail(
                            "Cannot set secret '%s'.".formatted(secret.name()),
                            "Fix the error above, or declare the secret 'external: true'.");
        }
    }

    /** A pipe, as in {@code <(docker compose config)}, has another path in each process, so it counts as a file of the working directory. */
    static Path sourceDirectory(String file) {
        var path = file.matches("/dev/stdin|/(dev|proc/\\w+)/fd/\\d+") ? "-" : file;
        return Path.of(path).toAbsolutePath().resolveSibling(".").normalize();
    }

    private void claim(Project translated) {
        var source = StoredProject.source(origin());
        var application = flags.application().apply(translated.name());
        result = Optional.of(new Result(application, source, translated.usesVariables()));
        for (var service : translated.services()) {
            if (!service.job()) {
                translated.stored().checkReplacement(service, source, flags.takeOver(), this::originOf);
            }
            var image = service.json().path("image");
            if (image.has("pull") && image.path("name").equals(service.stored().at("/image/name"))) {
                warn(
                        "'%1$s' pulls its image only when it restarts. To deploy a new build under the same tag, run 'moor restart %1$s'."
                                .formatted(service.id()));
            }
        }
        if (!flags.prune()) {
            translated.stored().warnOfOthers(translated.services(), this::warn);
        }
    }

    /** Returns the origin of the application that a service's {@code source} names, or else that source. */
    private String originOf(String source) {
        return origins.computeIfAbsent(
                source,
                any -> Owner.ofSource(source)
                        .map(owner -> KindClient.at(verb.master(), owner.kind())
                                .view(owner.id(), "definition")
                                .json()
                                .at("/definition/origin")
                                .asText())
                        .orElse(source));
    }

    private String origin() {
        var directory = sourceDirectory(file);
        try {
            return new Git(verb.invocation().environment(), this::warn).origin(directory);
        } catch (IOException e) {
            return directory.toString();
        }
    }

    private void warn(String message) {
        if (warned.add(message)) {
            verb.warn(message);
        }
    }

    private record Master(MasterClient client, Flags flags) implements Project.Cluster {
        @Override
        public StoredProject project(String group) {
            return StoredProject.read(
                    client,
                    group,
                    Environment.ofId(flags.application().apply(group.substring(1)))
                            .map(copy -> copy.copyId(""))
                            .orElse(""));
        }

        @Override
        public Agents agents() {
            return Agents.read(client);
        }

        @Override
        public List<JsonNode> apps() {
            return StoredProject.apps(client, "");
        }
    }
}
