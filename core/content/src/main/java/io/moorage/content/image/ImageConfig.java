package io.moorage.content.image;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.bundle.BundleManifest;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/** The JSON configuration of an image. Its bytes are kept as they are, because their digest is Docker's ID of the image. */
public final class ImageConfig {
    /** More than Docker's storage drivers can mount. */
    static final int LAYERS_MAX = 256;

    private static final ObjectMapper JSON = new ObjectMapper().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    /** The names of the kernel and the JVM, and those of images. */
    private static final Map<String, String> ARCHITECTURES = Map.of("x86_64", "amd64", "aarch64", "arm64");

    private static final Map<String, String> ALSO_RUNS = Map.of("amd64", "386", "arm64", "arm");

    private final byte[] bytes;
    private final String os;
    private final String architecture;
    private final List<String> diffIds;

    public ImageConfig(byte[] bytes) throws IOException {
        this.bytes = bytes.clone();
        var json = parse(bytes, "the image's configuration");
        os = json.path("os").asText("linux");
        architecture = json.path("architecture").asText("");
        diffIds =
                json.at("/rootfs/diff_ids").valueStream().map(JsonNode::asText).toList();
        if (diffIds.isEmpty() || diffIds.size() > LAYERS_MAX) {
            throw new IOException(
                    "the image has %d layers, and must have 1 to %d".formatted(diffIds.size(), LAYERS_MAX));
        }
        if (!json.at("/rootfs/diff_ids").isArray()
                || !diffIds.stream().allMatch(BundleManifest::isId)
                || !(os + architecture).matches("\\w{0,40}")
                || hasOtherSpelling(json, "rootfs")
                || hasOtherSpelling(json.path("rootfs"), "diff_ids")) {
            throw new IOException("the image's configuration has an invalid platform or list of layers");
        }
    }

    /** Docker ignores the case of keys, so it could read other layers than those that were verified. */
    private static boolean hasOtherSpelling(JsonNode object, String key) {
        return object.propertyStream()
                .map(Map.Entry::getKey)
                .anyMatch(name -> name.equalsIgnoreCase(key) && !name.equals(key));
    }

    /** Reads a small file of an image, and closes it. */
    static byte[] readSmall(InputStream in, String what) throws IOException {
        try (in) {
            var content = in.readNBytes(BundleManifest.PART_BYTES_MAX + 1);
            if (content.length > BundleManifest.PART_BYTES_MAX) {
                throw new IOException("%s exceeds %d MiB".formatted(what, BundleManifest.PART_BYTES_MAX >> 20));
            }
            return content;
        }
    }

    /** The error quotes nothing, because the file may be one that its reader's tenant must not see. */
    static JsonNode parse(byte[] content, String what) throws IOException {
        try {
            return JSON.readTree(content);
        } catch (IOException e) {
            throw new IOException(what + " is not valid JSON", e);
        }
    }

    /** Returns {@code sha256:} and the digest of the bytes. */
    public String imageId() {
        return BundleManifest.idOf(BundleManifest.digest(bytes));
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the IDs of the uncompressed layers, lowest first. */
    public List<String> diffIds() {
        return diffIds;
    }

    /** Returns the platform as {@code docker build --platform} takes it. */
    public String platform() {
        return os + "/" + architecture;
    }

    /** Returns the platform of a Linux host with the architecture that {@code uname -m} or {@code os.arch} reports. */
    public static String platformOf(String hostArchitecture) {
        return "linux/" + ARCHITECTURES.getOrDefault(hostArchitecture, hostArchitecture);
    }

    /** Returns false if the image is known not to run on such a host. */
    public boolean runsOn(String hostArchitecture) {
        return os.equals("linux") && isCompatible(architecture, hostArchitecture);
    }

    /** Returns false if a host is known not to run the programs of an image's architecture. */
    public static boolean isCompatible(String architecture, String hostArchitecture) {
        var host = ARCHITECTURES.getOrDefault(hostArchitecture, hostArchitecture);
        return architecture.isEmpty()
                || !ALSO_RUNS.containsKey(host)
                || architecture.equals(host)
                || architecture.equals(ALSO_RUNS.get(host));
    }
}
