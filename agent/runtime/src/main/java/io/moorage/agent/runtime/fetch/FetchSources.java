package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.FetchUri;
import io.moorage.api.tenancy.HostGrants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Chooses the source of a URI by its scheme. */
record FetchSources(Downloader downloader, HadoopClient hadoop) {
    FetchSource of(FetchUri uri, Optional<HostUser> user, Optional<HostGrants> grants) throws IOException {
        if (uri.value().startsWith("/")) {
            return new LocalSource(Path.of(uri.value()), user);
        }
        var address = uri.value().strip();
        if (uri.needsHadoop()) {
            return new HadoopSource(hadoop, address, user);
        }
        var scheme = FetchUrl.schemeOf(address);
        return switch (scheme) {
            case "file" ->
                new LocalSource(Path.of(FetchUrl.decode(path(address))).toAbsolutePath(), user);
            case "http", "https", "ftp" -> new RemoteSource(downloader.limitedTo(grants), FetchUrl.parse(address));
            default ->
                throw new IOException(
                        "fetching from '%s' is not supported; use http, https, ftp, file or a Hadoop URI such as hdfs://HOST/PATH"
                                .formatted(scheme.isEmpty() ? "a relative path" : scheme + ":"));
        };
    }

    static String path(String address) {
        return address.replaceFirst("[?#].*", "").replaceFirst("^[A-Za-z][A-Za-z0-9+.-]*:(//[^/]*)?", "");
    }
}
