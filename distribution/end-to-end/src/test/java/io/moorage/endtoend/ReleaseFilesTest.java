package io.moorage.endtoend;

import static io.moorage.endtoend.BuiltRelease.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The SBOM, third-party notices and checksums of a release, compared with the files that it ships. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the release is built on Linux")
@Tag("full")
@Tag("packaging")
class ReleaseFilesTest {
    private static final Path DISTRIBUTION = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern PERMISSIVE =
            Pattern.compile("(The )?(Apache|MIT|BSD|ISC|Bouncy Castle|Public Domain).*");
    private static final String NOTICES = "THIRD-PARTY-NOTICES.txt";
    private static final String TIMESTAMP = "2026-01-01T00:00:00Z";

    @TempDir
    private static Path scratch;

    private static Path published;
    private static Path release;
    private static List<JsonNode> components;

    @BeforeAll
    static void buildAndUnpack() throws Exception {
        published = BuiltRelease.directory(scratch);
        release = Files.createDirectory(scratch.resolve("release"));
        succeed(
                "tar",
                "-xzf",
                only(published, "-linux-.*\\.tar\\.gz").toString(),
                "--strip-components=1",
                "-C",
                "release");
        components = new ObjectMapper()
                .readTree(release.resolve("sbom.cdx.json").toFile())
                .path("components")
                .valueStream()
                .toList();
    }

    @Test
    void shouldListEveryShippedJarWithItsHash() throws Exception {
        var shipped = new TreeMap<String, String>();
        hashArchives(release, "", shipped);

        var listed = new TreeMap<String, String>();
        for (var component : components) {
            for (var location : locations(component)) {
                if (location.matches(".*\\.(jar|zip)")) {
                    listed.put(location, component.at("/hashes/0/content").asText());
                }
            }
        }

        assertThat(listed).isEqualTo(shipped);
        assertThat(shipped.keySet())
                .anyMatch(location -> location.startsWith("bench/quartz"))
                .anyMatch(location -> location.startsWith("plugins/optional/ec2.zip!/lib/ec2"))
                .anyMatch(location -> location.startsWith("plugins/optional/gce.zip!/lib/google-api-services-compute"))
                .anyMatch(location -> location.startsWith("plugins/optional/s3.zip!/lib/s3"));
    }

    @Test
    void shouldListShadedLibrariesTheConsolesPackagesAndTheRuntime() throws IOException {
        assertThat(namesIn("clients/moorage-mesos-driver.jar!"))
                .contains("curator-framework", "zookeeper", "slf4j-api", "slf4j-nop", "guava");
        assertThat(namesIn("clients/moorage-spark.jar!")).contains("mesos", "protobuf-java", "zookeeper", "guava");
        assertThat(namesIn("lib/ratis-thirdparty-misc")).contains("netty-handler", "grpc-netty", "boringssl");
        assertThat(namesIn("lib/curator-client")).contains("guava");
        assertThat(namesIn("lib/hazelcast")).contains("objenesis", "jctools-core", "fastdoubleparser");
        assertThat(namesIn("lib/sqlite-jdbc")).contains("sqlite");
        assertThat(namesIn("plugins/optional/s3.zip!/lib/third-party")).contains("jackson-core");
        // The bundler writes one heading for each package that it includes.
        var bundled = Pattern.compile("(?m)^===== (\\S+) \\S+ =====$")
                .matcher(Files.readString(release.resolve(NOTICES)))
                .results()
                .map(heading -> heading.group(1))
                .toList();
        assertThat(bundled).contains("preact");
        assertThat(namesIn("lib/moorage-ui")).containsAll(bundled).doesNotContain("esbuild");
        assertThat(at("runtime").getFirst().path("version").asText())
                .isEqualTo(Runtime.version().toString());
    }

    @Test
    @EnabledOnOs(architectures = "amd64")
    void shouldShipResticWithItsModulesAndLicenses() throws Exception {
        var restic = at("libexec/restic").getFirst();

        assertThat(succeed(release + "/libexec/restic", "version"))
                .startsWith("restic " + restic.path("version").asText() + " ");
        assertThat(restic.path("components").findValuesAsText("name")).contains("golang.org/x/crypto");
        assertThat(release.resolve(NOTICES)).content().contains("golang.org/x/crypto/LICENSE");
    }

    @Test
    void shouldShipUvWithItsCratesAndLicenses() throws Exception {
        var uv = at("libexec/uv").getFirst();

        assertThat(succeed(release + "/libexec/uv", "--version"))
                .startsWith("uv " + uv.path("version").asText());
        assertThat(uv.path("components").findValuesAsText("name")).contains("rustls");
        assertThat(release.resolve(NOTICES)).content().contains("Astral Software");
    }

    @Test
    void shouldNameEveryLicenseAndHaveItsStandardText() throws IOException {
        var notices = Files.readAllLines(release.resolve(NOTICES));
        for (var component : components) {
            assertThat(licenses(component)).as(component.toString()).isNotEmpty();
            assertThat(component.path("licenses").findValuesAsText("id"))
                    .as(component.toString())
                    .allMatch(id -> notices.contains("Standard text of " + id));
        }
    }

    @Test
    void shouldNameTheCommitAndWhetherTheTreeHadChanges() throws Exception {
        var directory = smallRelease("committed", "README", "");
        var commit = succeed("sh", "-ec", """
                git init -q sources; cd sources
                git -c user.name=test -c user.email=test@example.com commit -q --no-gpg-sign --allow-empty -m test
                git rev-parse HEAD""").strip();
        var sources = scratch.resolve("sources");

        assertThat(origin(directory, sources)).containsExactly(commit, "false");
        Files.createFile(sources.resolve("untracked"));
        assertThat(origin(directory, sources)).containsExactly(commit, "true");
        assertThat(origin(directory, directory)).containsExactly("unknown", "unknown");
    }

    @Test
    void shouldRejectAnEmbeddedLibraryWithoutALicense() throws Exception {
        smallRelease(
                "unlicensed",
                "META-INF/maven/example/lib/pom.properties",
                "groupId=example\nartifactId=lib\nversion=1");

        var result = run(script("describe-release.sh"), "unlicensed", "1", TIMESTAMP);

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("Cannot ship 'example:lib:1'", "its license is unknown", "embedded.json");
    }

    @Test
    void shouldListTheScriptsOfAJavadocJar() throws Exception {
        var text = Files.readString(Path.of(System.getProperty("java.home"), "legal/jdk.javadoc/jqueryUI.md"));
        var directory = smallRelease("javadoc", "legal/jqueryUI.md", text);

        succeed(script("describe-release.sh"), "javadoc", "1", TIMESTAMP);

        assertThat(directory.resolve("sbom.cdx.json")).content().contains("pkg:npm/jquery-ui@1.");
    }

    /** A change to this list also belongs in docs/start/install.md. */
    @Test
    void shouldHavePermissiveLicensesExceptWhereTheManualSaysOtherwise() {
        assertThat(components)
                .filteredOn(component -> licenses(component).stream().noneMatch(PERMISSIVE.asMatchPredicate()))
                .extracting(component -> component.path("name").asText())
                .containsExactlyInAnyOrder(
                        "logback-classic",
                        "logback-core",
                        "@fontsource-variable/inter",
                        System.getProperty("java.runtime.name"));
    }

    @Test
    void shouldHaveTheNoticesInTheArchiveAndThePackage() throws Exception {
        var notices = Files.readString(release.resolve(NOTICES));
        assertThat(notices)
                .contains("Apache Commons IO\nCopyright", "mesos\nCopyright", "Hazelcast Community License")
                .contains("Standard text of EPL-2.0", "SIL OPEN FONT LICENSE", "INRIA, France Telecom");
        assertThat(release.resolve("runtime/legal/java.base")).isNotEmptyDirectory();

        assumeTrue(run("sh", "-c", "command -v dpkg-deb").exitCode() == 0, "dpkg-deb is not installed.");
        succeed("dpkg-deb", "--extract", only(published, ".deb").toString(), "package");
        assertThat(Files.readString(scratch.resolve("package/usr/share/doc/moorage/copyright")))
                .endsWith(notices);
        assertThat(scratch.resolve("package/usr/lib/moorage/package/sbom.cdx.json"))
                .hasSameBinaryContentAs(release.resolve("sbom.cdx.json"));
    }

    @Test
    void shouldHaveAValidChecksumForEveryPublishedFile() throws Exception {
        var check = succeed("env", "-C", published.toString(), "sha256sum", "--check", "--strict", "SHA256SUMS");

        try (var files = Files.list(published)) {
            assertThat(files.map(file -> file.getFileName() + ": OK"))
                    .filteredOn(line -> !line.startsWith("SHA256SUMS"))
                    .containsExactlyInAnyOrderElementsOf(check.lines().toList());
        }
        assertThat(succeed("find", published.toString(), "!", "-perm", "-o=r")).isEmpty();
        assertThat(only(published, "-linux-.*\\.cdx\\.json")).hasSameBinaryContentAs(release.resolve("sbom.cdx.json"));
    }

    @Test
    void shouldHaveASignatureThatOpenSslAccepts() throws Exception {
        var verify = "cd \"$0\"; openssl dgst -sha256 -verify public-key.pem -signature SHA256SUMS.sig SHA256SUMS";

        assertThat(succeed("sh", "-ec", verify, published.toString())).contains("Verified OK");
    }

    @Test
    void shouldHaveAWheelThatPythonImports() throws Exception {
        var wheel = only(published, "-py3-none-any\\.whl");

        assertThat(succeed("env", "PYTHONPATH=" + wheel, "python3", "-c", "import moorage; print(moorage.__file__)"))
                .startsWith(wheel.toString());
    }

    @Test
    void shouldHaveAMavenRepositoryWithThePublishedJars() throws Exception {
        succeed(
                "sh",
                "-ec",
                "mkdir maven; tar -xzf \"$0\" --strip-components 1 -C maven",
                only(published, "-maven-.*").toString());
        var files = succeed("find", "maven/io/moorage", "-type", "f", "-printf", "%f\\n")
                .replaceAll("-[0-9][0-9.]*[0-9](-SNAPSHOT)?", "");

        for (var module : List.of("api", "workload", "operator", "plugin-testkit", "mesos-driver", "spark")) {
            assertThat(files.lines()).contains("moorage-" + module + ".jar", "moorage-" + module + ".pom.sha1");
        }
        assertThat(files.lines()).contains("moorage.pom").noneMatch(name -> name.contains("maven-metadata-local"));
    }

    @Test
    void shouldRejectAJarThatDiffersFromTheDependency() throws Exception {
        succeed("cp", "-R", "release", "altered");
        var jar = scratch.resolve("altered")
                .resolve(locations(at("bench/quartz").getFirst()).getFirst());
        try (var zip = FileSystems.newFileSystem(jar)) {
            Files.writeString(zip.getPath("extra"), "added");
        }

        var result = run(script("describe-release.sh"), "altered", "1", TIMESTAMP);

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("Cannot identify 'bench/quartz");
    }

    /** Creates a release whose moor.jar has one entry. The program that describes it needs its Jackson. */
    private static Path smallRelease(String name, String entry, String content) throws Exception {
        succeed("sh", "-ec", "mkdir -p $0/lib; cp release/lib/jackson-* $0/lib", name);
        try (var jar = FileSystems.newFileSystem(scratch.resolve(name + "/moor.jar"), Map.of("create", "true"))) {
            var file = jar.getPath("/", entry);
            Files.createDirectories(file.getParent());
            Files.writeString(file, content);
        }
        return scratch.resolve(name);
    }

    /** Describes a release as if it came from that checkout, and returns the values of the SBOM's properties. */
    private static List<String> origin(Path directory, Path checkout) throws Exception {
        succeed(
                "env",
                "GIT_DIR=" + checkout.resolve(".git"),
                "GIT_WORK_TREE=" + checkout,
                script("describe-release.sh"),
                directory.toString(),
                "1",
                TIMESTAMP);
        return new ObjectMapper()
                .readTree(directory.resolve("sbom.cdx.json").toFile())
                .at("/metadata/component/properties")
                .findValuesAsText("value");
    }

    private static void hashArchives(Path root, String prefix, Map<String, String> hashes) throws Exception {
        try (var files = Files.walk(root)) {
            for (var file : files.toList()) {
                var location = prefix + root.relativize(file);
                // The runtime is one component.
                if (location.matches("(?!runtime/).*\\.(jar|zip)")) {
                    var hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                    hashes.put(location, HexFormat.of().formatHex(hash));
                    try (var zip = FileSystems.newFileSystem(file)) {
                        hashArchives(zip.getPath("/"), location + "!/", hashes);
                    }
                }
            }
        }
    }

    private static List<JsonNode> at(String prefix) {
        return components.stream()
                .filter(component -> locations(component).stream().anyMatch(location -> location.startsWith(prefix)))
                .toList();
    }

    private static List<String> namesIn(String prefix) {
        return at(prefix).stream()
                .map(component -> component.path("name").asText())
                .toList();
    }

    private static List<String> locations(JsonNode component) {
        return component.path("evidence").findValuesAsText("location");
    }

    private static List<String> licenses(JsonNode component) {
        var licenses = new ArrayList<String>();
        for (var field : List.of("id", "name", "expression")) {
            licenses.addAll(component.path("licenses").findValuesAsText(field));
        }
        return licenses;
    }

    private static String script(String name) {
        return DISTRIBUTION.resolve("archive").resolve(name).toString();
    }

    private static String succeed(String... command) throws Exception {
        var result = run(command);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }

    private static UnpackedArchive.Run run(String... command) throws Exception {
        return UnpackedArchive.execute(BuiltRelease.environment(), scratch, command);
    }
}
