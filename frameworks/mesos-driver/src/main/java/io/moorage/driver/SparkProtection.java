package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.apache.mesos.Scheduler;

/**
 * Gives a starting driver of Spark 3 or 4 a secret and a password for its UI. It is public only for Spark's cluster manager, and is
 * not part of libmesos.
 *
 * <p>Spark generates a secret only for YARN, Kubernetes and local masters. It reads {@code spark.authenticate} and opens its RPC
 * port before it loads a cluster manager, so this class has to change private fields. The block manager's port and the UI's pages
 * come later.
 */
public final class SparkProtection {
    private static final Logger LOG = Logger.getLogger(SparkProtection.class.getName());
    private static final String PASSWORD_FILE = "spark.moorage.ui.passwordFile";
    private static final String NETWORK = "org.apache.spark.network.";
    private static final int SECRET_BYTES = 32;

    private final SparkObject env;
    private final SparkObject conf;
    private final SparkObject blocks;

    private SparkProtection(Object sparkEnv) throws ReflectiveOperationException {
        env = new SparkObject(sparkEnv);
        conf = env.read("conf", "org.apache.spark.SparkConf");
        blocks = env.read("blockManager", "org.apache.spark.storage.BlockManager");
    }

    /**
     * Protects a driver, and returns the secret that its executors need.
     *
     * @param sparkEnv the driver's {@code SparkEnv}
     * @param uiFilter the name of a servlet filter that checks a {@link SparkUiPassword}
     * @param guards each {@code TransportServerBootstrap} that follows the one for authentication
     */
    public static Optional<String> apply(Object sparkEnv, String uiFilter, List<?> guards) {
        try {
            return new SparkProtection(sparkEnv).protect(uiFilter, guards);
        } catch (ReflectiveOperationException e) {
            throw unknownRelease(e);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot protect the application: " + e, e);
        }
    }

    /** Protects the driver if the scheduler is that of a Spark 3 application. */
    static Optional<String> applyTo(Scheduler scheduler) {
        if (!scheduler.getClass().getName().matches("org\\.apache\\.spark\\.scheduler\\..*SchedulerBackend")) {
            return Optional.empty();
        }
        try {
            Object env = new SparkObject(scheduler)
                    .load("org.apache.spark.SparkEnv")
                    .getMethod("get")
                    .invoke(null);
            return apply(env, Spark3UiFilter.class.getName(), Collections.emptyList());
        } catch (ReflectiveOperationException e) {
            throw unknownRelease(e);
        }
    }

    private static IllegalStateException unknownRelease(ReflectiveOperationException cause) {
        return new IllegalStateException(
                "Cannot protect the application: this Spark differs from the tested releases (" + cause
                        + "). Use one of those, or set 'spark.authenticate' to false to leave its ports open.",
                cause);
    }

    private Optional<String> protect(String uiFilter, List<?> guards) throws ReflectiveOperationException, IOException {
        SparkAccess access = new SparkAccess(properties());
        SparkObject security = env.read("securityManager", "org.apache.spark.SecurityManager");
        if (access.needsSecret()) {
            conf.call("setIfMissing", "spark.authenticate.secret", randomSecret());
            conf.call("set", SparkAccess.AUTHENTICATE, "true");
            security.set("authOn", true);
            // The block manager has already copied the setting.
            blocks.call("blockTransferService").set("authEnabled", true);
        }
        boolean authenticates = (Boolean) security.call("isAuthenticationEnabled").value;
        if (authenticates) {
            requireSecret(security, guards);
            hideBlocks();
        }
        if (access.needsUiPassword()) {
            protectUi(uiFilter);
        }
        access.warnings().forEach(LOG::warning);
        return authenticates ? Optional.of((String) security.call("getSecretKey").value) : Optional.empty();
    }

    private Map<String, String> properties() throws ReflectiveOperationException {
        Map<String, String> properties = new HashMap<>();
        for (Object pair : (Object[]) conf.call("getAll").value) {
            SparkObject entry = new SparkObject(pair);
            properties.put((String) entry.call("_1").value, (String) entry.call("_2").value);
        }
        return properties;
    }

    /** A connection keeps the handlers with which it was accepted. No executor exists yet, so any connection is a stranger's. */
    private void requireSecret(SparkObject security, List<?> guards) throws ReflectiveOperationException {
        conf.call("setIfMissing", "spark.network.auth.requireAuthForStreamRequests", "true");
        Object settings = env.create(
                NETWORK + "util.TransportConf", "rpc", env.create(NETWORK + "util.MapConfigProvider", properties()));
        List<Object> bootstraps = new ArrayList<>();
        bootstraps.add(env.create(NETWORK + "crypto.AuthServerBootstrap", settings, security.value));
        bootstraps.addAll(guards);
        SparkObject server = env.read("rpcEnv", "org.apache.spark.rpc.RpcEnv").get("server");
        server.set("bootstraps", bootstraps);
        if ((Long) server.call("getRegisteredConnections").call("getCount").value > 0) {
            throw new IllegalStateException(
                    "Cannot start the application: another process connected to the driver's port "
                            + server.call("getPort").value
                            + " before it was protected. Find that process, and submit again.");
        }
    }

    /** The driver keeps blocks in /tmp by default, where every user could read them. */
    private void hideBlocks() throws ReflectiveOperationException, IOException {
        for (File directory : (File[]) blocks.call("diskBlockManager").call("localDirs").value) {
            Files.setPosixFilePermissions(directory.toPath(), PosixFilePermissions.fromString("rwx------"));
        }
    }

    private void protectUi(String filter) throws ReflectiveOperationException, IOException {
        if (Arrays.stream(env.load("org.apache.spark.ui.SparkUI").getMethods())
                .noneMatch(method -> method.getName().startsWith("attachAllHandler"))) {
            throw new IllegalStateException(
                    "Cannot protect the web UI: this Spark opens its pages too early. Set 'spark.ui.enabled' to false, or set 'spark.ui.filters'.");
        }
        String named = properties().getOrDefault(PASSWORD_FILE, "").trim();
        // Only its owner can read a temporary file.
        Path file = named.isEmpty() ? Files.createTempFile("spark-ui-", ".password") : Paths.get(named);
        if (named.isEmpty()) {
            Files.write(file, randomSecret().getBytes(UTF_8)).toFile().deleteOnExit();
            conf.call("set", PASSWORD_FILE, file.toString());
        }
        String password = new String(Files.readAllBytes(file), UTF_8).trim();
        if (password.isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot use '" + PASSWORD_FILE + "': '" + file + "' is empty. Write a password into it.");
        }
        conf.call("set", "spark." + filter + ".param." + SparkUiPassword.PARAMETER, password);
        conf.call("set", SparkAccess.UI_FILTERS, filter);
        // Spark's shells hide lower levels.
        LOG.warning("The web UI accepts any user name with the password in '" + file + "'.");
    }

    private static String randomSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        StringBuilder hex = new StringBuilder();
        for (byte next : bytes) {
            hex.append(String.format("%02x", next));
        }
        return hex.toString();
    }
}
