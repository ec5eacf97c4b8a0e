package io.moorage.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.moorage.cli.Terminal;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterSearch;
import io.moorage.protocol.api.LoginApi;
import io.moorage.testing.Await;
import io.moorage.testing.IdentityProvider;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code moor login} with a real provider and real masters, all with TLS. */
@Tag("full")
@Tag("scenarios")
@Timeout(400)
class SingleSignOnEndToEndTest {
    private static final String GROUPS = """
            {"groups": {"ops": {"operator": true}, "shop": {"roles": ["shop"]}}}""";

    @TempDir
    private Path home;

    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private String addresses;
    private IdentityProvider provider;

    @BeforeEach
    void start() throws IOException {
        provider = IdentityProvider.onLoopback(home.resolve("provider"), "https");
        assertThat(new Terminal(home, Map.of())
                        .run(InstantSource.system(), "cluster", "init")
                        .exitCode())
                .isZero();
        var authorities = Files.createDirectories(home.resolve("ann/.moor/authorities"));
        Files.writeString(
                authorities.resolve("cluster.pem"),
                new Terminal(home, Map.of()).run("cluster", "authority").output());
    }

    @AfterEach
    void stop() {
        provider.close();
        masters.values().forEach(MoorProcess::killHard);
    }

    private void startMasters(int count, List<String> flags) throws IOException {
        var group = Stream.generate(Ports::freeForMaster)
                .limit(count)
                .map(port -> "127.0.0.1:" + port)
                .toList();
        for (var address : group) {
            var name = "master" + masters.size();
            var arguments = new ArrayList<>(List.of("master", "--http", address, "--data", home + "/" + name));
            if (count > 1) {
                arguments.add("--masters=" + String.join(",", group));
            }
            arguments.addAll(List.of("--cluster-secret", home + "/.moor/cluster.secret"));
            arguments.addAll(flags);
            masters.put(address, new MoorProcess(home, name, arguments.toArray(String[]::new)));
        }
        addresses = "https://" + String.join(",https://", group);
        Await.atMost(Await.TIMEOUT.multipliedBy(2))
                .reporting(this::logs)
                .until("a master leads", () -> asOwner("token", "list").exitCode() == 0);
    }

    private String logs() {
        return masters.values().stream().map(MoorProcess::output).collect(Collectors.joining());
    }

    private Terminal.Result asOwner(String... arguments) {
        return new Terminal(home, Map.of("MOOR_MASTER", addresses)).run(InstantSource.system(), arguments);
    }

    private Terminal.Result asAnn(String... arguments) {
        return new Terminal(home.resolve("ann"), Map.of("MOOR_MASTER", addresses))
                .run(InstantSource.system(), arguments);
    }

    /** Returns the command's exit code and output. The redirect either is pasted or reaches the loopback port. */
    private String login(String account, boolean paste) throws Exception {
        return login(account, paste, () -> {});
    }

    private String login(String account, boolean paste, Runnable beforeRedirect) throws Exception {
        var log = home.resolve("login.log");
        var opened = Files.writeString(home.resolve("opened"), "");
        var browser = Files.writeString(home.resolve("browser"), "#!/bin/sh\necho \"$1\" > %s\n".formatted(opened));
        Files.setPosixFilePermissions(browser, PosixFilePermissions.fromString("rwx------"));
        var arguments = List.of("login", "--master", addresses, paste ? "--no-browser" : "--port=" + Ports.free());
        var builder = new ProcessBuilder(MoorProcess.command(List.of(), arguments))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(Map.of("HOME", home + "/ann", "BROWSER", browser.toString()));
        var process = builder.start();
        try {
            var shown = Await.atMost(Await.TIMEOUT.multipliedBy(2))
                    .reporting(() -> contentOf(log.toFile()))
                    .until(
                            "the URL is shown",
                            () -> {
                                assertThat(process.isAlive())
                                        .as(Files.readString(log))
                                        .isTrue();
                                return Files.readString(paste ? log : opened);
                            },
                            text -> text.contains("nonce=") && text.endsWith("\n"));
            var redirect = provider.signIn(shown.replaceFirst("(?s).*?(https://\\S+).*", "$1"), account);
            beforeRedirect.run();
            if (paste) {
                process.getOutputStream().write((redirect + "\n").getBytes(UTF_8));
                process.getOutputStream().flush();
            } else {
                provider.visit(redirect);
            }
            return "exit " + process.onExit().get(120, TimeUnit.SECONDS).exitValue() + "\n" + Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldSignInAcrossAnOutageAndAKeyRotation() throws Exception {
        startMasters(1, provider.masterFlags(GROUPS));
        assertThat(asAnn("quota").errors()).contains("moor login");

        assertThat(login("ann+sales", false)).startsWith("exit 1").contains("none of the user's groups (sales)");
        assertThat(login("", false)).startsWith("exit 1").contains("access_denied", "The user cancelled.");
        assertThat(login("ann+shop+sales", false))
                .startsWith("exit 0")
                .contains("'sso:ann@example.org'", "read-write access to 'shop'")
                .doesNotContain("moor1.");
        assertThat(asAnn("weight", "set", "shop/web", "2").exitCode()).isZero();
        assertThat(asAnn("weight", "set", "bank", "2").errors()).contains("not authorized");
        assertThat(asAnn("doctor").output()).containsPattern("ok +sign-on");

        provider.stop();
        assertThat(asAnn("weight", "set", "shop/web", "3").exitCode()).isZero();
        assertThat(asAnn("doctor").output()).containsPattern("BAD +sign-on +Cannot reach the identity provider");
        assertThat(asOwner("token", "revoke", "sso:ann@example.org").output()).contains("Revoked");
        assertThat(asAnn("quota").errors()).contains("moor login");

        provider.start();
        assertThat(login("ann+ops", true)).startsWith("exit 0").contains("access to all roles");
        assertThat(asAnn("token", "list").output()).contains("sso:ann@example.org");
        assertThat(asAnn("token", "create", "bob", "--admin").errors()).contains("cannot create tokens");
        assertThat(asAnn("logout").output()).contains("Signed out.");
        assertThat(asAnn("logout").output()).contains("not signed in");
        assertThat(asOwner("token", "list").output()).contains("No tokens");
        assertThat(home.resolve("ann/.moor/tokens")).isEmptyFile();
        assertThat(logs() + Files.readString(home.resolve("master0/audit.log")))
                .contains("signed in")
                .doesNotContain("moor1.", "moorlogin1.", "eyJ");
    }

    @Test
    void shouldStartWithoutTheProviderAndSignInAsAPublicClient() throws Exception {
        provider.stop();
        startMasters(1, provider.publicClientFlags(GROUPS));
        assertThat(asAnn("login").errors()).contains("Cannot reach the identity provider");

        provider.start();
        var client = MasterSearch.find(
                Optional.of(addresses),
                new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of()));
        Await.until(
                "the master has found the provider",
                () -> client.get(LoginApi.START_LOGIN.url()).ok());

        assertThat(login("ann+ops", false)).startsWith("exit 0");
        assertThat(asAnn("doctor").output()).containsPattern("ok +sign-on");
    }

    @Test
    void shouldFinishALoginWhoseMasterDied() throws Exception {
        startMasters(3, provider.masterFlags(GROUPS));
        assertThat(login("ann+ops", false)).startsWith("exit 0");
        var leader = asAnn("masters", "-o", "json")
                .json()
                .path("masters")
                .valueStream()
                .filter(master -> master.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
        addresses = "https://" + leader;

        assertThat(login("bob+ops", false, masters.get(leader)::killHard)).startsWith("exit 0");

        assertThat(asAnn("token", "list").output()).contains("sso:ann@example.org", "sso:bob@example.org");
    }

    @Test
    void shouldNotTrustAProviderOfAnotherAuthority() throws Exception {
        startMasters(
                1,
                provider.masterFlags(GROUPS).stream()
                        .filter(flag -> !flag.startsWith("--oidc-ca"))
                        .toList());

        assertThat(asAnn("login").errors()).contains("TLS failed; check --oidc-ca");
    }
}
