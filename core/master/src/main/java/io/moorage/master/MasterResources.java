package io.moorage.master;

import io.moorage.engine.registry.Registry;
import io.moorage.master.identity.Tokens;
import io.moorage.master.plugins.allocator.AllocatorZip;
import io.moorage.master.rules.FlagFiles;
import io.moorage.master.secrets.ExternalStores;
import io.moorage.master.server.AuditLog;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import io.moorage.master.settings.StoredSettings;
import io.moorage.trust.Keyring;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.NativeCrypto;
import io.moorage.trust.RecoveryKey;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files, keys, registry and threads that a master opens before it creates its kernel. */
public record MasterResources(
        MasterConfig config,
        DataDirectory data,
        Optional<MasterTrust> trust,
        Tokens tokens,
        Keyring keys,
        Keyring storeKeys,
        FlagFiles ruleFlags,
        StoredSettings settings,
        Optional<AllocatorZip> allocator,
        ExternalStores secretStores,
        RecoveryKey recoveryKey,
        Registry registry,
        LastCommit lastCommit,
        int registryPort,
        Vertx vertx,
        AuditLog audit) {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final long CLOSE_SECONDS = 5;

    static MasterResources open(
            MasterConfig given, Modules modules, Optional<MasterTrust> trust, Master.RegistryMaker registryMaker)
            throws IOException {
        var data = DataDirectory.open(given.dataDir());
        NativeCrypto.useSpareDirectory(given.dataDir());
        var stores = new ExternalStores();
        var vertx = Vertx.vertx(new VertxOptions()
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        try {
            var allocator = allocator(given, data);
            var keys = data.keyring(given.identity().secret());
            // Before the flags are recorded, so that an invalid value does not count as an edit.
            var config = modules.configure(given, data);
            var flags = config.settings();
            // A backup names the stores of the former cluster, which a restore may have replaced by copies.
            var afterRestore = Setting.OF_STORES.stream()
                    .map(Setting::name)
                    .filter(any -> data.hadRegistry())
                    .collect(Collectors.toSet());
            var ruleFlags =
                    FlagFiles.open(data.ruleFlags(), config.identity().ruleFlags(), flags, afterRestore, Instant.now());
            stores.load(data.secretStores(), config.plugins().settings());

            var recoveryKey = RecoveryKey.of(data.secret(config.identity().secret()));
            var storeKeys = Keyring.ofStore(recoveryKey, config.dataDir().resolve(DataDirectory.STORE_KEYS));
            var tokens = new Tokens(
                    data.secret(config.identity().secret()),
                    Optional.of(storeKeys).filter(any -> trust.isEmpty()));
            int registryPort = config.group().isPresent()
                    ? config.group().get().own().member().port() // the others know it
                    : data.holdPort(config.registryPort(), "registry").number();
            var lastCommit = new LastCommit(data.lastCommit());
            if (config.group().isEmpty()) {
                RegistryRestore.holdIfOutdated(data.registry(), lastCommit, Instant.now());
            }
            var registry = registryMaker.make(data.registry(), registryPort);
            var audit =
                    new AuditLog(vertx, data.audit(), data.auditOfTasks(), data.auditOfAnonymous(), Clock.systemUTC());
            return new MasterResources(
                    config,
                    data,
                    trust,
                    tokens,
                    keys,
                    storeKeys,
                    ruleFlags,
                    new StoredSettings(flags, ruleFlags, storeKeys),
                    allocator,
                    stores,
                    recoveryKey,
                    registry,
                    lastCommit,
                    registryPort,
                    vertx,
                    audit);
        } catch (IOException | RuntimeException e) {
            vertx.close();
            stores.close();
            data.close();
            throw e;
        }
    }

    private static Optional<AllocatorZip> allocator(MasterConfig config, DataDirectory data) throws IOException {
        return config.allocator().isEmpty()
                ? Optional.empty()
                : Optional.of(AllocatorZip.find(
                        config.allocator().get(),
                        data.plugins(),
                        config.plugins().bundled(),
                        new Settings(config.settings()).trusted(),
                        config.plugins().settings()));
    }

    String scheme() {
        return trust.isPresent() ? "https" : "http";
    }

    void close() {
        secretStores.close();
        registry.close();
        lastCommit.close();
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("The HTTP server did not shut down cleanly.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            audit.close();
        } catch (IOException e) {
            LOG.warn("The audit log did not close cleanly.", e);
        }
        try {
            data.close();
        } catch (IOException e) {
            LOG.warn("Cannot release the lock on the data directory; it will be held until this process exits.", e);
        }
    }
}
