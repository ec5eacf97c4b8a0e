import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;

/**
 * A build step that writes the CycloneDX SBOM and the third-party notices into a release's directory.
 *
 * <p>Arguments: DIRECTORY VERSION TIMESTAMP MAVEN_BOM ADDITIONS EMBEDDED NPM_LOCK COMMIT MODIFIED
 */
final class DescribeRelease {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PRODUCT = "moorage";

    private DescribeRelease() {}

    public static void main(String[] args) throws IOException {
        var release = Path.of(args[0]);
        try {
            var catalog = new Catalog(read(args[3]), read(args[4]), read(args[5]));
            var inventory = new Inventory(catalog, read(args[6]), args[1]);
            inventory.scan(release);
            if (Files.isDirectory(release.resolve("runtime"))) {
                inventory.add(runtime(release.resolve("runtime/origin.properties")), "runtime");
            }
            var product = product(args[1], args[7], args[8]);
            JSON.writerWithDefaultPrettyPrinter()
                    .writeValue(release.resolve("sbom.cdx.json").toFile(), sbom(inventory, product, args[2]));
            Files.writeString(release.resolve("THIRD-PARTY-NOTICES.txt"), Notices.of(inventory, catalog));
        } catch (IllegalStateException e) {
            System.err.println("describe-release: " + e.getMessage());
            System.exit(1);
        }
    }

    private static ObjectNode product(String version, String commit, String modified) {
        var product = Inventory.component("application", PRODUCT, PRODUCT, version, "Apache-2.0");
        var properties = product.putArray("properties");
        properties.addObject().put("name", "moorage:git:commit").put("value", commit);
        properties.addObject().put("name", "moorage:git:modified").put("value", modified);
        return product;
    }

    private static ObjectNode runtime(Path description) throws IOException {
        var origin = new Properties();
        try (var reader = Files.newBufferedReader(description)) {
            origin.load(reader);
        }
        var version = origin.getProperty("java.runtime.version");
        boolean openJdk = origin.getProperty("java.vm.name").startsWith("OpenJDK");
        var runtime = Inventory.component(
                "platform",
                "runtime",
                origin.getProperty("java.runtime.name"),
                version,
                openJdk ? "GPL-2.0-only WITH Classpath-exception-2.0" : "LicenseRef-see-runtime-legal");
        runtime.put("publisher", origin.getProperty("java.vendor"));
        runtime.putArray("properties").addObject().put("name", "moorage:architecture").put("value", origin.getProperty("os.arch"));
        if (openJdk) {
            // Scanners find the runtime's vulnerabilities under this name.
            runtime.put("cpe", "cpe:2.3:a:oracle:openjdk:%s:*:*:*:*:*:*:*".formatted(version.split("[+-]")[0]));
        }
        runtime.putArray("externalReferences")
                .addObject()
                .put("type", "website")
                .put("url", origin.getProperty("java.vendor.url"));
        return runtime;
    }

    private static ObjectNode sbom(Inventory inventory, ObjectNode product, String timestamp) {
        // Derived from the content, because the archive is reproducible.
        var serial = UUID.nameUUIDFromBytes((timestamp + product + inventory.components).getBytes(StandardCharsets.UTF_8));
        var sbom = JSON.createObjectNode()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("serialNumber", "urn:uuid:" + serial)
                .put("version", 1);
        sbom.putObject("metadata").put("timestamp", timestamp).set("component", product);
        sbom.putArray("components").addAll(inventory.components.values());
        var graph = sbom.putArray("dependencies");
        graph.addObject().put("ref", PRODUCT).putPOJO("dependsOn", inventory.components.keySet());
        for (var ref : inventory.components.keySet()) {
            graph.addObject().put("ref", ref).putPOJO("dependsOn", inventory.dependenciesOf(ref));
        }
        return sbom;
    }

    private static JsonNode read(String file) throws IOException {
        return JSON.readTree(new File(file));
    }
}
