package io.moorage.plugin.s3;

import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.pf4j.Extension;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Stores objects under a prefix in a bucket of Amazon S3 or a compatible server. */
@Extension
public final class S3Store implements ObjectStore, Configurable {
    private static final Pattern LOCATION = Pattern.compile("([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(.+?))?/?");
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int DETAIL_LENGTH_MAX = 500;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<SdkHttpClient> http;
    private final Duration timeout;
    private final AtomicReference<@Nullable S3Client> client = new AtomicReference<>();
    private S3Account account = new S3Account(Settings.of(S3Account.SETTINGS, Map.of()));
    private String bucket = "";
    private String prefix = "";

    public S3Store() {
        this(Duration.ofSeconds(45));
    }

    S3Store(Duration timeout) {
        this(
                timeout,
                () -> UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(timeout)
                        .build());
    }

    S3Store(Duration timeout, Supplier<SdkHttpClient> http) {
        this.http = http;
        this.timeout = timeout;
    }

    @Override
    public List<Setting<?>> settings() {
        return S3Account.SETTINGS;
    }

    @Override
    public void configure(Settings settings) {
        account = new S3Account(settings);
    }

    @Override
    public String scheme() {
        return "s3";
    }

    @Override
    public void open(String location) {
        var parts = LOCATION.matcher(location);
        if (!parts.matches() || (parts.group(2) != null && !ObjectKeys.isValid(parts.group(2)))) {
            throw new IllegalArgumentException(
                    "The location must be s3://BUCKET or s3://BUCKET/PREFIX. The bucket has 3 to 63 characters, and the prefix up to 8 names of letters, digits, '.', '-' and '_'.");
        }
        bucket = parts.group(1);
        prefix = parts.group(2) == null ? "" : parts.group(2) + "/";
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        call("write", key, (s3, path) -> {
            var upload = new Upload(content, length);
            var body = RequestBody.fromContentProvider(() -> upload, length, "application/octet-stream");
            return upload.send(
                    () -> s3.putObject(
                            request -> request.bucket(bucket)
                                    .key(path)
                                    .overrideConfiguration(config -> config.addPlugin(Retries.NONE)),
                            body),
                    timeout);
        });
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        // A range cannot be empty, and an empty read must still detect a missing object.
        var range = "bytes=" + offset + "-" + (offset + Math.max(length, 1) - 1);
        return call("read", key, (s3, path) -> {
            try {
                // Reading inside the call lets the SDK repeat a response that breaks off.
                return s3.getObject(
                        request -> request.bucket(bucket).key(path).range(range),
                        (response, in) -> body(response, in, offset, length));
            } catch (S3Exception e) {
                if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
                    return new byte[0];
                }
                throw e;
            }
        });
    }

    private static byte[] body(GetObjectResponse response, InputStream in, long offset, int length) {
        try {
            var size = response.contentLength();
            var bytes = in.readNBytes(length);
            if (size != null && bytes.length < Math.min(size, length)) {
                throw new IOException("The response ended early.");
            }
            if (offset > 0 && bytes.length > 0 && response.contentRange() == null) {
                throw NonRetryableException.create("The server ignored the requested range.");
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        return call(
                "list",
                directory,
                (s3, path) -> s3
                        .listObjectsV2Paginator(request ->
                                request.bucket(bucket).prefix(path + "/").delimiter("/"))
                        .contents()
                        .stream()
                        .map(object -> new Entry(object.key().substring(prefix.length()), object.size()))
                        .filter(entry -> ObjectKeys.isValid(entry.key()))
                        .toList());
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            call(
                    "delete",
                    key,
                    (s3, path) ->
                            s3.deleteObject(request -> request.bucket(bucket).key(path)));
        } catch (NoSuchFileException absent) {
            // Unlike S3, some compatible servers report a missing object.
        }
    }

    private interface Call<T> {
        T run(S3Client s3, String path) throws IOException, ExecutionException;
    }

    private <T> T call(String action, String key, Call<T> call) throws IOException {
        var path = prefix + ObjectKeys.checked(key);
        try {
            return call.run(client(), path);
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(key);
        } catch (ExecutionException e) {
            throw failure(action, path, Objects.requireNonNullElse(e.getCause(), e));
        } catch (IOException | RuntimeException e) {
            // Providers of credentials throw more than SdkException.
            throw failure(action, path, e);
        }
    }

    /** Creates the client on first use, because finding the default region may need the network. No call waits for another. */
    private S3Client client() {
        return Objects.requireNonNull(
                client.updateAndGet(known -> known == null ? account.connect(http.get()) : known));
    }

    /** Omits the cause, because a server's errors about signatures may quote the request's headers. */
    private IOException failure(String action, String path, Throwable cause) {
        var detail = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        for (var credential : account.credentials()) {
            detail = detail.replace(credential, "[hidden]");
        }
        detail = detail.substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX));
        return new IOException(
                "Cannot %s 's3://%s/%s': %s".formatted(action, bucket, path, detail.replaceAll("\\p{Cc}+", " ")));
    }
}
