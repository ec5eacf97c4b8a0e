package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workdir.Git;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.FileTemplate;
import io.moorage.codec.text.SourceMap;
import io.moorage.protocol.api.SecretApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The translation of a Compose file for {@code moor run} and {@code moor convert}, against what the cluster has. */
public final class ComposeRun implements DefinitionFile.Translator {
    private final AskingVerb verb;
    private final String file;
    private final Map<String, String> environment;
    private final boolean takeOver;
    private final Optional<Instant> now;
    private final Set<String> warned = new HashSet<>();
    private List<ProjectSecrets.Secret> secrets = List.of();

    /** The {@code variables} override the environment. With {@code takeOver}, the file may replace services from another source. */
    public ComposeRun(AskingVerb verb, String file, Map<String, String> variables, boolean takeOver) {
        this(verb, file, variables, takeOver, Optional.of(verb.now()));
    }

    private ComposeRun(
            AskingVerb verb, String file, Map<String, String> variables, boolean takeOver, Optional<Instant> now) {
        this.verb = verb;
        this.file = file;
        this.takeOver = takeOver;
        this.now = now;
        environment = new HashMap<>(verb.surroundings().environment());
        environment.putAll(variables);
    }

    /** Returns the definitions of a Compose file, or empty if the text is something else. */
    public static Optional<List<JsonNode>> convert(
            AskingVerb verb, String file, String text, Map<String, String> variables) {
        var source = new SourceMap();
        if (!Project.isCompose(DefinitionFile.documents(file, text, source), source)) {
            return Optional.empty();
        }
        var translator = new ComposeRun(verb, file, variables, false, Optional.empty());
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
        var local = new LocalFiles(directory, verb.surroundings().home());
        var inputs = new Project.Inputs(file, local, environment, now, new Master(verb.master()), this::warn);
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

    /** Stores the secrets of the translated file, if any. A service restarts only if a value has changed. */
    public void storeSecrets() {
        for (var secret : secrets) {
            var request = ApiRequest.of(SecretApi.SET_SECRET, secret.name());
            verb.master()
                    .send(secret.role()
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
        for (var service : translated.services()) {
            if (!service.job()) {
                translated.stored().checkReplacement(service, source, takeOver);
                service.json().put("source", source);
            }
            var image = service.json().path("image");
            if (image.has("pull") && image.path("name").equals(service.stored().at("/image/name"))) {
                warn(
                        "'%1$s' pulls its image only when it restarts. To deploy a new build under the same tag, run 'moor restart %1$s'."
                                .formatted(service.id()));
            }
        }
        translated.stored().warnOfOthers(translated.services(), this::warn);
    }

    private String origin() {
        var directory = sourceDirectory(file);
        try {
            return new Git(verb.surroundings().environment(), this::warn).origin(directory);
        } catch (IOException e) {
            return directory.toString();
        }
    }

    private void warn(String message) {
        if (warned.add(message)) {
            verb.warn(message);
        }
    }

    private record Master(MasterClient client) implements Project.Cluster {
        @Override
        public StoredProject project(String group) {
            return StoredProject.read(client, group);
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
