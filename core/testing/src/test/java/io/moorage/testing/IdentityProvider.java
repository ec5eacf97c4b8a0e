package io.moorage.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real OpenID Connect provider: npm's {@code oidc-provider}, which is installed under {@code .build/oidc-provider} on
 * first use. The account {@code ann+ops+shop} is {@code ann@example.org} in the groups {@code ops} and {@code shop}.
 */
public final class IdentityProvider implements AutoCloseable {
    private static final Path INSTALLED =
            Path.of("../../.build/oidc-provider").toAbsolutePath().normalize();
    private static final String SECRET = "a test secret: 100%";

    private final Path directory;
    private final String issuer;
    private final List<String> inside;
    private final List<String> redirects;
    private Process process;

    /**
     * Starts the provider. It accepts redirects to the CLI, and to a console at {@code http://127.0.0.1}.
     *
     * @param issuer {@code http} or {@code https} with an IP address and a port
     * @param inside a command that runs the provider and its browser elsewhere, such as {@code ip netns exec NAME}
     * @param redirects the URLs of other consoles, such as {@code https://10.0.0.1:5050/}
     */
    public IdentityProvider(Path directory, String issuer, List<String> inside, List<String> redirects)
            throws IOException {
        this.directory = Files.createDirectories(directory);
        this.issuer = issuer;
        this.inside = List.copyOf(inside);
        this.redirects = List.copyOf(redirects);
        install();
        Files.writeString(directory.resolve("client.secret"), SECRET + "\n");
        var openssl = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=provider"
                + " -keyout key.pem -out certificate.pem -addext subjectAltName=IP:"
                + URI.create(issuer).getHost();
        run(directory, List.of(openssl.split(" ", -1)));
        start();
    }

    /** Starts the provider on a free port of 127.0.0.1, with the scheme {@code http} or {@code https}. */
    public static IdentityProvider onLoopback(Path directory, String scheme) throws IOException {
        return new IdentityProvider(directory, scheme + "://127.0.0.1:" + Ports.free(), List.of(), List.of());
    }

    public String issuer() {
        return issuer;
    }

    /** Returns the flags of a master that is a confidential client, with this content of {@code --oidc-groups}. */
    public List<String> masterFlags(String groups) throws IOException {
        return flags(groups, "--oidc-client-id=moorage", "--oidc-client-secret=" + directory.resolve("client.secret"));
    }

    /** The same for a client without a secret. */
    public List<String> publicClientFlags(String groups) throws IOException {
        return flags(groups, "--oidc-client-id=moorage-public");
    }

    private List<String> flags(String groups, String... client) throws IOException {
        var common = Stream.of(
                "--oidc-issuer=" + issuer,
                "--oidc-ca=" + directory.resolve("certificate.pem"),
                "--oidc-groups=" + Files.writeString(directory.resolve("groups.json"), groups));
        return Stream.concat(common, Stream.of(client)).toList();
    }

    /** Starts the provider after {@link #stop}, with a new signing key. */
    public void start() throws IOException {
        var log = directory.resolve("provider.log");
        var command = new ArrayList<>(inside);
        command.addAll(List.of("node", INSTALLED.resolve("provider.mjs").toString(), issuer, SECRET));
        command.addAll(redirects);
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.until("the identity provider listens", () -> {
            var output = Files.readString(log);
            assertThat(process.isAlive()).as(output).isTrue();
            return output.contains("listening");
        });
    }

    public void stop() {
        process.destroyForcibly().onExit().join();
    }

    /** Signs in as a browser would, and returns the address of the final redirect. An empty account cancels. */
    public String signIn(String authorizationUrl, String account) throws IOException {
        Files.deleteIfExists(directory.resolve("cookies"));
        return visit(visit(visit(authorizationUrl), "--data-urlencode", "account=" + account));
    }

    /** Requests a page from the provider's network, and returns the address to which it redirects, if any. */
    public String visit(String url, String... curlArguments) throws IOException {
        var command = new ArrayList<>(inside);
        command.addAll(List.of("curl", "-fsS", "--noproxy", "*", "-m", "60", "--cacert", "certificate.pem"));
        command.addAll(List.of("-b", "cookies", "-c", "cookies", "-o", "page", "-w", "%{redirect_url}", url));
        command.addAll(List.of(curlArguments));
        return run(directory, command);
    }

    /** Synchronized within this JVM, and locked against the other test JVMs. */
    private static synchronized void install() throws IOException {
        Files.createDirectories(INSTALLED);
        try (var lock =
                FileChannel.open(INSTALLED.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            var done = INSTALLED.resolve("installed");
            for (var name : List.of("package.json", "package-lock.json", "provider.mjs")) {
                try (var in = IdentityProvider.class.getResourceAsStream("/oidc-provider/" + name)) {
                    var content = in.readAllBytes();
                    var file = INSTALLED.resolve(name);
                    if (!Files.exists(file) || !Arrays.equals(content, Files.readAllBytes(file))) {
                        Files.deleteIfExists(done);
                        Files.write(file, content);
                    }
                }
            }
            if (!Files.exists(done)) {
                run(INSTALLED, List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"));
                Files.createFile(done);
            }
        }
    }

    private static String run(Path directory, List<String> command) throws IOException {
        var output = directory.resolve("command.log");
        var process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int status = process.onExit().orTimeout(5, TimeUnit.MINUTES).join().exitValue();
            var text = Files.readString(output);
            assertThat(status).as("%s: %s", command, text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() {
        stop();
    }
}
