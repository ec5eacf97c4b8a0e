package io.moorage.content.model;

import io.moorage.api.ModelSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** The place that has a model's files. Methods block and make one attempt; see {@link Retries}. */
public abstract sealed class ModelRepository permits HubRepository, S3Repository, WebRepository {
    final ModelSource source;

    ModelRepository(ModelSource source) {
        this.source = source;
    }

    /**
     * Returns the repository of a valid source.
     *
     * @param credentials the value of the model's secret
     * @param defaultHub the value of {@code HF_ENDPOINT}
     */
    public static ModelRepository of(
            ModelSource source, Optional<String> credentials, Optional<String> defaultHub, ModelTransport transport)
            throws ModelException {
        var token = credentials.map(String::strip);
        if (!token.stream().allMatch(text -> text.matches("[!-~]{1,8192}"))) {
            throw new ModelException("the token is empty, or has spaces or characters other than ASCII. Set it again");
        }
        if (source.onHub()) {
            return new HubRepository(
                    source, source.endpoint().or(() -> defaultHub).orElse(HubRepository.DEFAULT), token, transport);
        }
        return source.onS3() ? new S3Repository(source, token, transport) : new WebRepository(source, token, transport);
    }

    /** Returns the pin of the current files, after checking that the patterns select some. Only a hub has revisions. */
    public abstract String pin(String revision) throws IOException;

    /** Returns the pinned files, sorted by path. */
    public abstract List<ModelFile> files() throws IOException;

    abstract ModelServer server();

    /** Requests a file from an offset. A response with status 200 has the whole file instead. */
    public ModelTransport.Response open(ModelFile file, long offset) throws IOException {
        if (file.bytes() <= JoinedRanges.RANGE_BYTES) {
            try {
                return request(file, offset > 0 ? Optional.of(offset + "-") : Optional.empty());
            } catch (ModelException.BadRequestException maybeTooLarge) {
                if (file.bytes() >= 0) {
                    throw maybeTooLarge;
                }
            }
        }
        return JoinedRanges.open(range -> request(file, Optional.of(range)), offset);
    }

    private ModelTransport.Response request(ModelFile file, Optional<String> range) throws IOException {
        var headers = new HashMap<String, String>();
        range.ifPresent(bytes -> headers.put("Range", "bytes=" + bytes));
        if (file.check() == ModelFile.Check.ENTITY_TAG) {
            headers.put("If-Match", '"' + file.expected() + '"');
        }
        return server().get(file.url(), headers);
    }

    static String withoutFinalSlash(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
