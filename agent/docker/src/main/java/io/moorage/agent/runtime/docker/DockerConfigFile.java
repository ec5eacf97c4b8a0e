package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.Blob;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The registry settings in a Docker client's {@code config.json}, or in the older {@code .dockercfg}. */
final class DockerConfigFile {
    static final int BYTES_MAX = 1 << 20;

    /** The name under which Docker stores the login for Docker Hub. */
    static final String HUB = "https://index.docker.io/v1/";

    private static final Set<String> HUB_HOSTS = Set.of("docker.io", "index.docker.io", "registry-1.docker.io");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String source;
    private final JsonNode root;

    DockerConfigFile(Path file) throws IOException {
        source = "'" + file + "'";
        try (var in = Files.newInputStream(file)) {
            root = parseObject(in.readNBytes(BYTES_MAX + 1), source);
        } catch (AccessDeniedException e) {
            throw new IOException("'%s' is not readable by the agent".formatted(file), e);
        }
    }

    /** Reads a file that a task controls. */
    DockerConfigFile(Path sandbox, String name) throws IOException {
        source = "'" + sandbox.resolve(name) + "'";
        try (var file = TaskFile.OPENER.open(sandbox, List.of(name.split("/", -1)), false);
                var in = Files.newInputStream(file.path())) {
            if (!Files.getAttribute(file.path(), "unix:nlink").equals(1)) {
                throw new FileSystemException(name);
            }
            root = parseObject(in.readNBytes(BYTES_MAX + 1), source);
        } catch (AccessDeniedException e) {
            throw new IOException("%s is not readable by the agent".formatted(source), e);
        } catch (TaskFile.NotRegularException | FileSystemException e) {
            throw new IOException("%s must be a regular file; links are not followed".formatted(source), e);
        }
    }

    DockerConfigFile(Blob secret) throws IOException {
        source = "the pull secret";
        root = parseObject(secret.toBytes(), source);
    }

    /** Parses a JSON object. Errors never quote the content, because it holds passwords. */
    static JsonNode parseObject(byte[] bytes, String description) throws IOException {
        try {
            if (bytes.length > BYTES_MAX) {
                throw new IOException("%s is larger than %d bytes".formatted(description, BYTES_MAX));
            }
            var json = JSON.readTree(bytes);
            if (!json.isObject() && !json.isMissingNode()) {
                throw new IOException(description + " is not a JSON object");
            }
            return json;
        } catch (JsonProcessingException e) {
            var line =
                    e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
            throw new IOException(description + " is not valid JSON" + line);
        }
    }

    /** Returns an image's registry. As in Docker, the first component names one only if it cannot be a Hub user. */
    static String registryOf(String image) {
        var first = image.substring(0, Math.max(0, image.indexOf('/')));
        boolean host = first.contains(".")
                || first.contains(":")
                || first.equals("localhost")
                || !first.equals(first.toLowerCase(Locale.ROOT));
        return host ? normalize(first) : HUB;
    }

    /** Returns the name of the credential helper for a registry. */
    Optional<String> helper(String registry) {
        var name = entry(root.path("credHelpers"), registry)
                .asText(root.path("credsStore").asText(""));
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    /** Returns the credentials for a registry that are stored in the file itself. */
    Optional<AuthConfig> credentials(String registry) throws IOException {
        var entry = entry(root.has("auths") ? root.path("auths") : root, registry);
        var credentials = new AuthConfig()
                .withRegistryAddress(registry)
                .withUsername(entry.path("username").textValue())
                .withPassword(entry.path("password").textValue())
                .withIdentityToken(entry.path("identitytoken").textValue())
                .withRegistrytoken(entry.path("registrytoken").textValue());
        var encoded = entry.path("auth").asText("");
        if (!encoded.isEmpty()) {
            var login = decode(encoded).split(":", 2);
            if (login.length != 2) {
                throw new IOException(
                        "'auth' of '%s' in %s is not USER:PASSWORD in base64".formatted(registry, source));
            }
            credentials.withUsername(login[0]).withPassword(login[1]);
        }
        boolean empty = Stream.of("auth", "password", "identitytoken", "registrytoken")
                .allMatch(key -> entry.path(key).asText("").isEmpty());
        return empty ? Optional.empty() : Optional.of(credentials);
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalid) {
            return "";
        }
    }

    private static JsonNode entry(JsonNode entries, String registry) {
        if (!entries.has(registry)) {
            for (var entry : entries.properties()) {
                if (normalize(entry.getKey()).equals(registry)) {
                    return entry.getValue();
                }
            }
        }
        return entries.path(registry);
    }

    private static String normalize(String address) {
        var host = address.replaceFirst("^https?://", "").split("/", 2)[0];
        return HUB_HOSTS.contains(host) ? HUB : host;
    }
}
