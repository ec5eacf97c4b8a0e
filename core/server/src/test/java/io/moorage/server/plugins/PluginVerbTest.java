package io.moorage.server.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.isolation.Isolator;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.store.ObjectStore;
import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code moor plugin} does to files and says, against a recorded master. */
class PluginVerbTest {
    private static final String RUNS = """
            {"id":"mine","version":"1.0","sha256":"abc","framework":"mine","paths":["/mine"]}""";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;
    private Path data;
    private Path zip;

    @BeforeEach
    void prepare() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        data = Files.createDirectories(home.resolve("data"));
        Files.writeString(
                data.resolve("ports.json"),
                "{\"http\":%s}".formatted(master.address().split(":", -1)[1]));
        zip = zip("1", SchedulerFactory.class);
    }

    /** The command only inspects the types in the index, so the extension points themselves will do. */
    private Path zip(String version, Class<?>... extensions) throws IOException {
        var file = home.resolve("mine.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry("plugin.properties"));
            out.write(("plugin.id=mine\nplugin.version=" + version).getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("classes/META-INF/extensions.idx"));
            for (var extension : extensions) {
                out.write((extension.getName() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    @AfterEach
    void end() {
        master.close();
    }

    private Terminal.Result install() {
        return terminal.run("plugin", "install", zip.toString(), "--data", data.toString());
    }

    @Test
    void shouldCopyTheZipThereAndTellItsSum() throws IOException {
        // given
        master.answer("POST /moorage/v1/plugins", 200, RUNS);

        // when
        var result = install();

        // then
        assertThat(result.output())
                .isEqualTo("mine 1.0 is running, SHA-256 abc.\nFramework: 'mine'. HTTP paths: /mine.\n");
        assertThat(data.resolve("plugins/mine.zip")).hasSameBinaryContentAs(zip);
        assertThat(master.bodies().getFirst()).contains("\"file\":\"mine.zip\"").containsPattern("\"[0-9a-f]{64}\"");
    }

    @Test
    void shouldInstallReplaceAndRemoveANodeProviderWithoutARequest() throws IOException {
        var providers = data.resolve("node-providers");
        zip("1", NodeProvider.class);
        install();
        zip("2", NodeProvider.class);

        assertThat(install().output()).startsWith("Installed node provider mine 2");
        assertThat(providers.toFile().listFiles())
                .singleElement()
                .satisfies(file -> assertThat(file).hasSameBinaryContentAs(zip.toFile()));

        assertThat(terminal.run("plugin", "remove", "mine", "--data", data.toString())
                        .output())
                .startsWith("Removed node provider");
        assertThat(providers).isEmptyDirectory();
    }

    @Test
    void shouldInstallAndRemoveAStoreAfterTheMastersFirstStartFailed() throws IOException {
        Files.move(data.resolve("ports.json"), data.resolve("master.pid"));
        zip("1", ObjectStore.class);

        assertThat(install().output()).startsWith("Installed object store mine 1");
        assertThat(data.resolve("stores/mine.zip")).hasSameBinaryContentAs(zip);

        var removal = terminal.run("plugin", "remove", "mine", "--data", data.toString());
        assertThat(removal.output()).startsWith("Removed object store");
        assertThat(data.resolve("stores")).isEmptyDirectory();
    }

    @Test
    void shouldInstallAnOptionalShippedProviderByItsId() throws IOException {
        var optional = Files.createDirectories(home.resolve("shipped/optional"));
        var shipped = Files.move(zip("1", NodeProvider.class), optional.resolve("mine.zip"));
        var environment = new HashMap<>(terminal.environment());
        environment.put("MOOR_PLUGINS", home.resolve("shipped").toString());

        var result = new Terminal(home, environment).run("plugin", "install", "mine", "--data", data.toString());

        assertThat(result.output()).as(result.errors()).startsWith("Installed node provider mine 1");
        assertThat(data.resolve("node-providers/mine.zip")).hasSameBinaryContentAs(shipped);
    }

    @Test
    void shouldNameTheWorkloadKindsOfTheInstalledPlugin() {
        master.answer("POST /moorage/v1/plugins", 200, RUNS);
        master.answerNow("GET /moorage/v1/workloads", 200, """
                {"kinds":[{"name":"app","plugin":"service"},{"name":"daemon","plugin":"mine"}]}""");

        assertThat(install().output()).endsWith("HTTP paths: /mine.\nWorkload kinds: daemon.\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            install | POST /moorage/v1/plugins | Cannot install 'mine.zip': Cannot load plugin 'mine': It is broken.
            install | POST /moorage/v1/plugins | Cannot install 'mine-0123abcd.zip': It is broken.
            restart | POST /moorage/v1/plugins/mine/restart | Cannot restart plugin 'mine': Cannot load plugin 'mine': It is broken.
            remove | DELETE /moorage/v1/plugins/mine | Cannot remove plugin 'mine': it is broken.
            """)
    void shouldNameTheFailedActionOnce(String action, String request, String message) {
        master.answer(request, 409, "{\"message\":\"%s\"}".formatted(message));

        var result = terminal.run(
                "plugin", action, action.equals("install") ? zip.toString() : "mine", "--data", data.toString());

        assertThat(result.errors()).containsOnlyOnce("Cannot").containsPattern("Why: +It is broken\\.\n");
    }

    @Test
    void shouldNotOverwriteAnotherVersionOfTheSameName() throws IOException {
        // given
        master.answer("POST /moorage/v1/plugins", 200, RUNS);
        install();
        var first = Files.readAllBytes(zip);
        zip("2", SchedulerFactory.class);

        // when
        install();

        // then
        assertThat(data.resolve("plugins/mine.zip")).hasBinaryContent(first);
        try (var files = Files.list(data.resolve("plugins"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .hasSize(2)
                    .anyMatch(name -> name.matches("mine-[0-9a-f]{8}\\.zip"));
        }
    }

    @Test
    void shouldTakeTheCopyAwayAgainWhenTheMasterRefuses() {
        // given
        master.answer("POST /moorage/v1/plugins", 409, "{\"message\":\"It threw on purpose.\"}");

        // when
        var result = install();

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("Cannot install", "It threw on purpose.");
        assertThat(data.resolve("plugins")).isEmptyDirectory();
    }

    @Test
    void shouldKeepTheCopyWhenNobodyKnowsWhatBecameOfIt() {
        // given
        master.answer("POST /moorage/v1/plugins", 503, "{\"message\":\"Not done.\"}");

        // when, then
        assertThat(install().exitCode()).isEqualTo(3);
        assertThat(data.resolve("plugins/mine.zip")).exists();
    }

    @Test
    void shouldCopyNothingToAMasterOfAnotherHost() throws IOException {
        // given
        Files.writeString(data.resolve("ports.json"), "{\"http\":1}");

        // when
        var result = install();

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("is not that master's data directory", "on the master's host");
        assertThat(data.resolve("plugins")).doesNotExist();
        assertThat(terminal.run("plugin", "install", zip.toString()).errors())
                .contains("That master was not started by the most recent 'moor up' on this host.");
    }

    @Test
    void shouldInstallAZipWhereItsExtensionsBelong() throws IOException {
        zip("1", Isolator.class);
        assertThat(install().errors()).contains("It is an agent plugin", "no running agent");
        assertThat(data.resolve("plugins")).doesNotExist();

        master.answer("POST /moorage/v1/plugins", 200, RUNS);
        zip("1", Isolator.class, SchedulerFactory.class);
        assertThat(install().output()).contains("mine 1.0 is running", "on each agent's host too");

        Files.writeString(zip, "text");
        assertThat(install().errors()).contains("not a readable zip");
    }

    @Test
    void shouldSendChangedSettings() {
        master.answer("POST /moorage/v1/plugins/mine/restart", 200, RUNS);

        terminal.run("plugin", "restart", "mine", "--set", "url=a=b,c", "--unset", "old");

        assertThat(master.bodies().getFirst()).isEqualTo("{\"settings\":{\"old\":null,\"url\":\"a=b,c\"}}");
        assertThat(terminal.run("plugin", "restart", "mine", "url=a").errors()).contains("put --set before");
    }

    @Test
    void shouldCreateAProjectAndOverwriteNothing() {
        var project = home.resolve("My fpga");

        var created = terminal.run("plugin", "new", "resource-type", project.toString());

        assertThat(created.output()).contains("moor plugin install target/my-fpga-1.0.zip");
        assertThat(project.resolve("src/main/java/demo/MyFpgaResourceType.java"))
                .content()
                .contains("MY_FPGA_UNITS")
                .doesNotContain("{{");
        assertThat(terminal.run("plugin", "new", "isolator", project.toString()).errors())
                .contains("already exists");
        assertThat(terminal.run("plugin", "new", "isolator", home + "/3d").errors())
                .contains("starting with a letter");
        assertThat(terminal.run("plugin", "new", "scheduler", home + "/job").errors())
                .contains("'job' is reserved");
        assertThat(terminal.run("plugin", "new", "hook", home + "/a").errors())
                .contains("scheduler|isolator|runtime|resource-type");
    }

    @Test
    void shouldRemoveAndRestart() {
        // given
        master.answer("DELETE /moorage/v1/plugins/mine", 200, RUNS);
        master.answer("POST /moorage/v1/plugins/mine/restart", 200, RUNS);

        // when, then
        assertThat(terminal.run("plugin", "remove", "mine").output()).isEqualTo("Removed plugin 'mine'.\n");
        assertThat(terminal.run("plugin", "restart", "mine").output()).isEqualTo("Restarted mine 1.0.\n");
        assertThat(terminal.run("plugin", "remove").exitCode()).isEqualTo(2);
    }

    @Test
    void shouldLeaveTheLocalClusterAloneAfterConnectingToAnother(@TempDir Path laptop) throws IOException {
        var store = Files.createDirectories(laptop.resolve(".moor/data/master/stores"))
                .resolve("own.zip");
        try (var zip = FileSystems.newFileSystem(store, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=own\nplugin.version=1");
        }
        try (var local = new FakeMaster();
                var remote = new FakeMaster()) {
            Files.writeString(
                    laptop.resolve(".moor/current"),
                    "version=1\nmaster=" + local.address() + "\ndata=" + laptop.resolve(".moor/data"));
            Files.writeString(laptop.resolve(".moor/connection"), "moorage-connection 1\n" + remote.address());

            new Terminal(laptop, Map.of()).run("plugin", "remove", "own");

            assertThat(store).exists();
            assertThat(remote.requests()).contains("DELETE /moorage/v1/plugins/own");
        }
    }
}
