import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The components and legal texts of a release. It reads the shipped files, so a jar of unknown origin fails the build. */
final class Inventory {
    private static final Pattern ARCHIVE = Pattern.compile(".*\\.(jar|zip)");
    private static final Pattern OWN_FILE = Pattern.compile("moor\\.jar|moorage-.*\\.jar|.*\\.zip");
    private static final Pattern POM = Pattern.compile("META-INF/maven/[^/]+/[^/]+/pom\\.properties");
    private static final Pattern POM_LICENSE = Pattern.compile("<license>\\s*<name>\\s*([^<]+?)\\s*</name>");
    private static final Pattern LEGAL_TEXT = Pattern.compile(
            "(?i)legal/.*|(.*/)?([^./]*(licen[sc]e|notice|attribution|third-party)[^./]*|license\\.[^/]*\\.txt)(\\.txt|\\.md)?");
    private static final Pattern FOREIGN_CODE =
            Pattern.compile(".*/(shaded?|shadow|third_?party|repackaged|relocated)/.*\\.class|.*\\.so");
    /** Javadoc adds jQuery and jQuery UI, and a legal text for each whose heading has the version. */
    private static final Pattern JQUERY = Pattern.compile("\\A## jQuery( UI)? v(\\S+)");
    private static final Pattern GO_MODULE = Pattern.compile("\ndep\t(\\S+)\t(v\\S+)");

    /** A build without Node has a plain page, and lacks this entry. */
    private static final String CONSOLE_LICENSES = "META-INF/resources/moorage-ui/licenses.txt";

    /** The components by their bom-ref. */
    final Map<String, ObjectNode> components = new TreeMap<>();
    /** Each distinct legal text, with the files that have it. */
    final Map<String, Set<String>> texts = new LinkedHashMap<>();

    private final Map<String, Set<String>> contents = new HashMap<>();
    private final Map<String, String> ownFilesByHash = new HashMap<>();
    private final NativeCode nativeCode = new NativeCode();
    private final Catalog catalog;
    private final JsonNode npmLock;
    private final String version;

    Inventory(Catalog catalog, JsonNode npmLock, String version) {
        this.catalog = catalog;
        this.npmLock = npmLock;
        this.version = version;
    }

    void scan(Path release) throws IOException {
        for (var file : files(release)) {
            var location = release.relativize(file).toString();
            nativeCode.addFile(file, location);
            if (ARCHIVE.matcher(location).matches() && !location.startsWith("runtime/")) {
                addArchive(file, location);
            } else if (location.equals("libexec/restic")) {
                addRestic(file, location);
            } else if (location.equals("libexec/uv")) {
                addUv(file, location);
            }
        }
        nativeCode.check();
    }

    /** The first line of the licenses has the version. Go lists a program's modules in the program. */
    private void addRestic(Path program, String location) throws IOException {
        var licenses = read(program.resolveSibling("restic-licenses.txt"));
        var release = licenses.substring("restic ".length(), licenses.indexOf('\n'));
        var purl = "pkg:golang/github.com/restic/restic@v" + release;
        var restic = withHash(component("application", purl, "restic", release, "BSD-2-Clause"), sha256(program))
                .put("purl", purl)
                .put("description", "Its Go modules have their own licenses, including MPL-2.0 for golang-lru.");
        var modules = new TreeMap<String, String>();
        GO_MODULE
                .matcher(Files.readString(program, StandardCharsets.ISO_8859_1))
                .results()
                .forEach(match -> modules.put(match.group(1), match.group(2)));
        modules.forEach((name, tag) -> restic.withArray("components")
                .addObject()
                .put("type", "library")
                .put("name", name)
                .put("version", tag)
                .put("purl", "pkg:golang/%s@%s".formatted(name, tag.replace("+", "%2B"))));
        add(restic, location);
        texts.put(licenses, Set.of(location));
    }

    /** The first line of the licenses has the version. uv's wheel lists the Rust crates. */
    private void addUv(Path program, String location) throws IOException {
        var licenses = read(program.resolveSibling("uv-licenses.txt"));
        var release = licenses.substring("uv ".length(), licenses.indexOf('\n'));
        var purl = "pkg:pypi/uv@" + release;
        var uv = withHash(component("application", purl, "uv", release, "Apache-2.0"), sha256(program))
                .put("purl", purl)
                .put("description", "Also available under MIT. Its Rust crates have their own licenses, including MPL-2.0.");
        var crates = new ObjectMapper().readTree(program.resolveSibling("uv-components.json").toFile());
        for (var crate : crates.path("components")) {
            uv.withArray("components")
                    .add(crate.<ObjectNode>deepCopy().retain("type", "name", "version", "purl", "licenses"));
        }
        add(uv, location);
        texts.put(licenses, Set.of(location));
    }

    /** Returns the component's bom-ref. A component that is in several places is listed once. */
    String add(ObjectNode component, String location) {
        if (component.path("licenses").isEmpty()) {
            throw new IllegalStateException(
                    "Cannot ship '%s' in '%s': its license is unknown. Find it in the library's POM or sources, and add it to %s."
                            .formatted(
                                    Catalog.coordinates(component),
                                    location,
                                    component.has("hashes") ? "additions.json" : "embedded.json"));
        }
        var ref = component.path("bom-ref").asText();
        var listed = components.computeIfAbsent(ref, any -> component);
        component.properties().forEach(field -> listed.putIfAbsent(field.getKey(), field.getValue()));
        listed.withArray("/evidence/occurrences").addObject().put("location", location);
        return ref;
    }

    Set<String> dependenciesOf(String ref) {
        var refs = new TreeSet<>(catalog.dependenciesOf(ref));
        refs.addAll(contents.getOrDefault(ref, Set.of()));
        refs.retainAll(components.keySet());
        return refs;
    }

    private String addArchive(Path file, String location) throws IOException {
        try (var zip = FileSystems.newFileSystem(file)) {
            var root = zip.getPath("/");
            var component = identify(file, location);
            var ref = add(component, location);
            var inside = contents.computeIfAbsent(ref, any -> new TreeSet<>());
            boolean examined = component.path("group").asText().equals(Catalog.OWN_GROUP)
                    || catalog.addition(component, "embeds").isPresent();
            boolean needsNativeCode = catalog.addition(component, "unusedNativeCode").isEmpty();
            for (var entry : files(root)) {
                var name = root.relativize(entry).toString();
                var entryLocation = location + "!/" + name;
                if (needsNativeCode) {
                    nativeCode.addEntry(entry, location);
                }
                if (ARCHIVE.matcher(name).matches()) {
                    inside.add(addArchive(entry, entryLocation));
                } else if (POM.matcher(name).matches()) {
                    var library = describedBy(entry);
                    boolean itself = library.get("name").equals(component.get("name"));
                    if (!itself && !library.path("group").asText().equals(Catalog.OWN_GROUP)) {
                        inside.add(add(library, entryLocation));
                        inside.addAll(addEmbeds(library, location));
                    }
                } else if (LEGAL_TEXT.matcher(name).matches()) {
                    var text = read(entry);
                    texts.computeIfAbsent(text, any -> new TreeSet<>()).add(file.getFileName() + ": " + name);
                    var script = JQUERY.matcher(text);
                    if (script.find()) {
                        var library = npmPackage(script.group(1) == null ? "jquery" : "jquery-ui", script.group(2), "MIT");
                        inside.add(add(library, location + "!/"));
                    }
                } else if (!examined && FOREIGN_CODE.matcher(name).matches()) {
                    throw new IllegalStateException(
                            ("Cannot ship '%s': it has shaded or native code, such as '%s'. List the libraries without a"
                                            + " pom.properties under 'embeds' in additions.json; the list may be empty.")
                                    .formatted(location, name));
                }
                if (name.equals(CONSOLE_LICENSES)) {
                    npmPackages().forEach(library -> inside.add(add(library, entryLocation)));
                }
            }
            inside.addAll(addEmbeds(component, location));
            return ref;
        }
    }

    /** Adds the libraries that a component includes without Maven metadata, and returns their bom-refs. */
    private List<String> addEmbeds(ObjectNode component, String jar) {
        return catalog.addition(component, "embeds").stream()
                .flatMap(JsonNode::valueStream)
                .map(coordinates -> coordinates.asText().split(":", -1))
                .map(parts -> add(catalog.embedded(parts[0], parts[1], parts[2]), jar + "!/"))
                .toList();
    }

    private ObjectNode identify(Path file, String location) throws IOException {
        var name = file.getFileName().toString();
        var hash = sha256(file);
        if (OWN_FILE.matcher(name).matches()) {
            var ref = ownFilesByHash.computeIfAbsent(hash, any -> location);
            return withHash(component("file", ref, name, version, "Apache-2.0").put("group", Catalog.OWN_GROUP), hash);
        }
        var library = catalog.withHash(hash)
                .orElseThrow(() -> new IllegalStateException(
                        ("Cannot identify '%s': no dependency has its hash. If an earlier build left it, delete lib, bench"
                                        + " and plugins in distribution/launcher/target and build again.")
                                .formatted(location)));
        return withHash(library, hash);
    }

    /** A shaded jar keeps the pom.properties and pom.xml of the libraries that it includes. */
    private ObjectNode describedBy(Path pomProperties) throws IOException {
        var pom = new Properties();
        pom.load(new StringReader(read(pomProperties)));
        var library =
                catalog.embedded(pom.getProperty("groupId"), pom.getProperty("artifactId"), pom.getProperty("version"));
        var xml = pomProperties.resolveSibling("pom.xml");
        if (!library.has("licenses") && Files.exists(xml)) {
            POM_LICENSE.matcher(read(xml)).results().forEach(match -> library.withArray("licenses")
                    .addObject()
                    .putObject("license")
                    .put("name", match.group(1)));
        }
        return library;
    }

    /** Reads the lock file, because the npm of Debian 12 has no "npm sbom". */
    private List<ObjectNode> npmPackages() {
        return npmLock.path("packages")
                .propertyStream()
                .filter(entry -> !entry.getKey().isEmpty() && !entry.getValue().has("dev"))
                .map(entry -> npmPackage(
                        entry.getKey().replaceFirst(".*node_modules/", ""),
                        entry.getValue().path("version").asText(),
                        entry.getValue().required("license").asText()))
                .toList();
    }

    private static ObjectNode npmPackage(String name, String version, String license) {
        var purl = "pkg:npm/%s@%s".formatted(name.replace("@", "%40"), version);
        return component("library", purl, name, version, license).put("purl", purl);
    }

    /** Creates a component whose license is an SPDX expression. */
    static ObjectNode component(String type, String ref, String name, String version, String license) {
        var component = JsonNodeFactory.instance.objectNode();
        component.put("type", type).put("bom-ref", ref).put("name", name).put("version", version);
        component.putArray("licenses").addObject().put("expression", license);
        return component;
    }

    private static ObjectNode withHash(ObjectNode component, String sha256) {
        component.putArray("hashes").addObject().put("alg", "SHA-256").put("content", sha256);
        return component;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Unlike Files.readString, this accepts a text that is not valid UTF-8. */
    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .replace("\r\n", "\n")
                .replaceFirst("^\n+", "")
                .stripTrailing();
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
