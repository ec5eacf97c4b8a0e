package io.moorage.content.model;

import io.moorage.api.ModelSource;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** One file on a web server, which is pinned by its checksum. */
final class WebRepository extends ModelRepository {
    private final URI url;
    private final ModelServer server;

    WebRepository(ModelSource source, Optional<String> token, ModelTransport transport) throws ModelException {
        super(source);
        url = ModelServer.parse(source.url());
        server = new ModelServer(
                transport, url, any -> ModelServer.bearer(token), response -> ". Check the URL and 'token'");
    }

    @Override
    ModelServer server() {
        return server;
    }

    @Override
    public String pin(String revision) {
        return source.pin();
    }

    @Override
    public List<ModelFile> files() {
        var name = source.label().substring(source.label().lastIndexOf('/') + 1);
        return List.of(new ModelFile(name, -1, url, ModelFile.Check.SHA256, source.pin()));
    }
}
