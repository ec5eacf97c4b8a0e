package io.moorage.content.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.ModelSource;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A model repository on a server with the HTTP API of the Hugging Face Hub. */
final class HubRepository extends ModelRepository {
    static final String DEFAULT = "https://huggingface.co";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern NEXT_PAGE = Pattern.compile("<([^<>]+)>\\s*;\\s*rel=\"?next\"?");

    private final String endpoint;
    private final String name;
    private final boolean hasToken;
    private final ModelServer server;

    HubRepository(ModelSource source, String endpoint, Optional<String> token, ModelTransport transport)
            throws ModelException {
        super(source);
        this.endpoint = withoutFinalSlash(endpoint);
        name = source.url().substring(ModelSource.HUB.length());
        hasToken = token.isPresent();
        server =
                new ModelServer(transport, ModelServer.parse(endpoint), url -> ModelServer.bearer(token), this::advice);
    }

    @Override
    ModelServer server() {
        return server;
    }

    @Override
    public String pin(String revision) throws IOException {
        String commit;
        try (var response = server.get(api("revision/" + ModelServer.escape(revision)), Map.of())) {
            commit = json(response).path("sha").asText();
        }
        if (!ModelSource.isCommit(commit)) {
            throw notAHub();
        }
        list(commit);
        return commit;
    }

    @Override
    public List<ModelFile> files() throws IOException {
        return list(source.pin());
    }

    private List<ModelFile> list(String commit) throws IOException {
        var selection = new FileSelection(source);
        for (var page = Optional.of(api("tree/" + commit + "?recursive=true&expand=false")); page.isPresent(); ) {
            selection.nextPage();
            try (var response = server.get(page.get(), Map.of())) {
                var entries = json(response);
                if (!entries.isArray()) {
                    throw notAHub();
                }
                for (var entry : entries) {
                    if (entry.path("type").asText().equals("file")) {
                        selection.offer(file(commit, entry));
                    }
                }
                var next = NEXT_PAGE.matcher(response.header("Link").orElse(""));
                page = next.find() ? Optional.of(ModelServer.resolve(page.get(), next.group(1))) : Optional.empty();
            }
        }
        return selection.files();
    }

    private ModelFile file(String commit, JsonNode entry) throws ModelException {
        var path = entry.path("path").asText();
        boolean large = entry.hasNonNull("lfs");
        return new ModelFile(
                path,
                entry.path("size").asLong(-1),
                ModelServer.parse(
                        "%s/%s/resolve/%s/%s".formatted(endpoint, name, commit, ModelServer.escapePath(path))),
                large ? ModelFile.Check.SHA256 : ModelFile.Check.GIT_BLOB,
                (large ? entry.path("lfs") : entry).path("oid").asText());
    }

    private URI api(String rest) throws ModelException {
        return ModelServer.parse("%s/api/models/%s/%s".formatted(endpoint, name, rest));
    }

    private static JsonNode json(ModelTransport.Response response) throws IOException {
        var bytes = ModelServer.document(response);
        try {
            return JSON.readTree(bytes);
        } catch (IOException malformed) {
            throw notAHub();
        }
    }

    private static ModelException notAHub() {
        return new ModelException("the response is not that of a model hub. Check 'endpoint' and HF_ENDPOINT");
    }

    private String advice(ModelTransport.Response response) {
        var token = hasToken
                ? "use a token with access. A token is not sent on after a redirect to another host"
                : "add token: {secret: NAME}";
        return switch (response.header("X-Error-Code").orElse("")) {
            case "GatedRepo" -> " because the model is gated. Accept its terms on the hub, and " + token;
            case "RevisionNotFound" -> " because the revision does not exist. Set 'revision' to one that does";
            case "EntryNotFound" -> " because a file is missing. Set 'revision' to another commit";
            default ->
                response.status() == 400
                        ? ". Check the model's name, 'endpoint' and any proxy"
                        : ", so the model may not exist or may be private. Check its name, or " + token;
        };
    }
}
