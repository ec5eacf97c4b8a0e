package io.moorage.master;

import io.moorage.trust.AuthorityFormat;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The layout of a master's data, and the lock that keeps a second master out.
 *
 * <pre>
 *   DATA/master.pid        locked while the master lives
 *   DATA/ports.json        where it listens now
 *   DATA/registry/         the log
 *   DATA/last-commit       how far the log must reach
 *   DATA/secret            signs tokens and encrypts secrets, unless a cluster has a secret of its own
 *   DATA/plugins/          the operator's zips
 *   DATA/plugins-unpacked/ ours: their content, by hash
 *   DATA/node-providers/   the operator's zips of node providers
 *   DATA/store/            the default store
 *   DATA/store-copy/       copies of another master's default store
 *   DATA/stores/           the operator's zips of object stores
 *   DATA/machines/         the agents of the provider "local"
 *   DATA/usage/            the usage history
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {
    /** The subdirectory that exists while a backup is being restored. */
    public static final String RESTORING = "restoring";

    /** The subdirectory with the keys of stored objects and of secret settings. */
    public static final String STORE_KEYS = "store-keys";

    private final Path dir;
    private final FileChannel pid;
    private final boolean lackedLastCommit;
    private final boolean hadRegistry;
    private final List<HeldPort> ports = new ArrayList<>();
    private int http;
    private int registry;

    private DataDirectory(Path dir, FileChannel pid) throws IOException {
        try (var files = Files.list(dir.resolve("registry"))) {
            hadRegistry = files.findAny().isPresent();
        }
        this.dir = dir;
        this.pid = pid;
        lackedLastCommit = !Files.exists(lastCommit());
    }

    /** Returns whether the directory was new or from before release 0.4 when it was opened. */
    boolean lackedLastCommit() {
        return lackedLastCommit;
    }

    /** Returns whether the registry had content when the directory was opened. At a first start, a restore has written it. */
    boolean hadRegistry() {
        return hadRegistry;
    }

    public static DataDirectory open(Path dir) throws IOException {
        if (Files.exists(dir.resolve(RESTORING))) {
            throw new IOException(
                    "The restore into '%s' has not finished. If it was interrupted, empty the directory and restore again."
                            .formatted(dir));
        }
        // Secrets of apps are in it, and tasks of other users run on this host, too.
        Files.setPosixFilePermissions(
                Files.createDirectories(dir.resolve("registry")), PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(dir.resolve("plugins"));
        var file = dir.resolve("master.pid");
        var channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (!locked(channel)) {
                throw new IOException(
                        "Another master (process %s) is using '%s'. Stop it first, or use a different data directory."
                                .formatted(content(channel), dir));
            }
            channel.truncate(0);
            var id = Long.toString(ProcessHandle.current().pid()) + "\n";
            channel.write(ByteBuffer.wrap(id.getBytes(StandardCharsets.US_ASCII)), 0);
            return new DataDirectory(dir, channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static boolean locked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false; // this very process has it
        }
    }

    private static String content(FileChannel channel) throws IOException {
        var bytes = ByteBuffer.allocate(32);
        channel.read(bytes, 0);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII).strip();
    }

    public Path registry() {
        return dir.resolve("registry");
    }

    public Path plugins() {
        return dir.resolve("plugins");
    }

    public Path history() {
        return dir.resolve("history");
    }

    public Path usage() {
        return dir.resolve("usage");
    }

    Path pluginLogs() {
        return dir.resolve("plugin-logs");
    }

    Path ruleFlags() {
        return dir.resolve("rule-flags.json");
    }

    Path lastCommit() {
        return dir.resolve("last-commit");
    }

    Path audit() {
        return dir.resolve("audit.log");
    }

    /** What frameworks do with their tasks. */
    Path auditOfTasks() {
        return dir.resolve("audit-tasks.log");
    }

    /** The failed requests that anybody can send. */
    Path auditOfAnonymous() {
        return dir.resolve("audit-anonymous.log");
    }

    /** The cluster's, or one of this master alone, made when it first starts. */
    ClusterSecret secret(Optional<Path> ofCluster) throws IOException {
        var own = dir.resolve("secret");
        if (ofCluster.isPresent()) {
            return ClusterSecret.read(ofCluster.get());
        }
        // This secret issues no certificates, so it keeps the format that every version reads.
        return Files.exists(own) ? ClusterSecret.read(own) : ClusterSecret.create(own, AuthorityFormat.LEGACY);
    }

    /** Returns the keys of stored secrets, including the one from before the cluster had a secret. */
    Keyring keyring(Optional<Path> ofCluster) throws IOException {
        var own = dir.resolve("secret");
        return new Keyring(
                secret(ofCluster),
                Files.exists(own) ? Optional.of(ClusterSecret.read(own)) : Optional.empty(),
                dir.resolve("secret-keys"));
    }

    Path nodeProviders() {
        return dir.resolve("node-providers");
    }

    Path unpackedProviders() {
        return dir.resolve("node-providers-unpacked");
    }

    public Path stores() {
        return dir.resolve("stores");
    }

    public Path unpackedStore(String purpose) {
        return dir.resolve("store-plugins").resolve(purpose);
    }

    /** Returns whether release 0.5 or an earlier one has loaded the plugin of a store. They unpacked each in its own directory. */
    public boolean hasEarlierStorePlugin(String name) {
        return Files.isDirectory(dir.resolve(name + "-unpacked"));
    }

    Path localMachines() {
        return dir.resolve("machines").toAbsolutePath();
    }

    Path secretStores() {
        return dir.resolve("secret-stores");
    }

    /** For {@code curl --cacert}. Gives its fingerprint. */
    String writeAuthority(MasterTrust trust) throws IOException {
        var certificate = trust.authority().certificate();
        Files.writeString(dir.resolve("authority.pem"), Certificates.pem(certificate));
        return Certificates.fingerprint(certificate);
    }

    Path unpacked() {
        return dir.resolve("plugins-unpacked");
    }

    /** The first free port from there on, this master's until it gives it back or closes its data. */
    public synchronized HeldPort holdPort(int from, String whom) throws IOException {
        var port = HeldPort.firstFrom(from, whom);
        ports.add(port);
        return port;
    }

    public synchronized void giveBack(HeldPort port) {
        ports.remove(port);
        port.close();
    }

    synchronized void writePorts(int httpPort, int registryPort) throws IOException {
        http = httpPort;
        registry = registryPort;
        writeGridPort(0);
    }

    /** A port of 0 means no grid, or none yet. */
    public synchronized void writeGridPort(int grid) throws IOException {
        var temporary = dir.resolve("ports.json.tmp");
        Files.writeString(temporary, "{\"http\":%d,\"registry\":%d,\"grid\":%d}%n".formatted(http, registry, grid));
        Files.move(temporary, dir.resolve("ports.json"), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Closing gives the lock and the ports back, as the end of the process does. */
    @Override
    public synchronized void close() throws IOException {
        ports.forEach(HeldPort::close);
        pid.close();
    }
}
