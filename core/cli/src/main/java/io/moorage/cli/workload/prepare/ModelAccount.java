package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ModelSource;
import io.moorage.cli.client.Invocation;
import io.moorage.content.model.ModelTransport;
import io.moorage.workload.spec.ModelSpec;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's own settings for a model hub and for S3, from the variables that their usual clients read. */
record ModelAccount(Invocation user) {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** Writes the user's server into an entry that names none, so that agents download from where the pin came. */
    void addDefaults(ObjectNode entry) {
        var source = ModelSpec.source(entry);
        endpoint(source).filter(any -> !entry.has("endpoint")).ifPresent(url -> entry.put("endpoint", url));
        first("AWS_REGION", "AWS_DEFAULT_REGION")
                .filter(any -> source.onS3() && !entry.has("region"))
                .ifPresent(region -> entry.put("region", region));
    }

    /** Returns nothing for another server than the user's own, because a definition could name any. */
    Optional<String> credentials(ModelSource source) {
        if (!source.endpoint()
                .map(ModelAccount::normalized)
                .equals(endpoint(source).map(ModelAccount::normalized))) {
            return Optional.empty();
        }
        if (source.onHub()) {
            return user.variable("HF_TOKEN").or(this::savedToken);
        }
        var session = user.variable("AWS_SESSION_TOKEN").map(":"::concat).orElse("");
        return user.variable("AWS_ACCESS_KEY_ID")
                .flatMap(id -> user.variable("AWS_SECRET_ACCESS_KEY").map(key -> id + ":" + key + session));
    }

    /** Returns the token of {@code hf auth login}. */
    private Optional<String> savedToken() {
        var home = user.variable("HF_HOME").map(Path::of).orElse(user.home().resolve(".cache/huggingface"));
        try {
            return Optional.of(Files.readString(home.resolve("token")));
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private Optional<String> endpoint(ModelSource source) {
        return source.onHub() ? user.variable("HF_ENDPOINT") : first("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
    }

    private static String normalized(String url) {
        return url.replaceFirst("/$", "");
    }

    private Optional<String> first(String... names) {
        return Stream.of(names).flatMap(name -> user.variable(name).stream()).findFirst();
    }

    ModelTransport.Response get(URI url, Map<String, String> headers) throws IOException {
        var connection = (HttpURLConnection) url.toURL().openConnection(proxy(url));
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("User-Agent", "Moorage");
        connection.setRequestProperty("Accept", "*/*");
        headers.forEach(connection::setRequestProperty);
        int status = connection.getResponseCode();
        return new ModelTransport.Response(
                status,
                name -> Optional.ofNullable(connection.getHeaderField(name)),
                status / 100 == 2 ? connection.getInputStream() : InputStream.nullInputStream(),
                connection::disconnect);
    }

    private Proxy proxy(URI url) {
        boolean direct = Stream.of(first("no_proxy", "NO_PROXY").orElse("").split("[,\\s]+", -1))
                .anyMatch(entry ->
                        entry.equals("*") || ("." + url.getHost()).endsWith("." + entry.replaceFirst("^\\.", "")));
        var address = url.getScheme().equals("https") ? first("https_proxy", "HTTPS_PROXY") : first("http_proxy");
        return address.filter(any -> !direct)
                .map(text -> text.replaceFirst("^\\w+://", "").replaceFirst("^.*@", ""))
                .map(text -> URI.create("http://" + text))
                .map(via -> new Proxy(
                        Proxy.Type.HTTP,
                        new InetSocketAddress(via.getHost(), via.getPort() < 0 ? 1080 : via.getPort())))
                .orElse(Proxy.NO_PROXY);
    }
}
