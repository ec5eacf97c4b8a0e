package io.moorage.spark;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.driver.RightsQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.mesos.Protos.Credential;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.util.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Tuple2;

/**
 * Chooses the {@link AccessPolicy} of a driver that is starting, and applies it.
 *
 * <p>Spark generates a secret only for YARN, Kubernetes and local masters. The {@link DriverPort} is open already. The block
 * manager's port and the UI's pages come later.
 */
final class DriverProtection {
    private static final Logger LOG = LoggerFactory.getLogger(DriverProtection.class);
    private static final int SECRET_BYTES = 32;

    private DriverProtection() {}

    static void apply(SparkContext context, String masters) {
        var conf = context.conf();
        var config = new ApplicationConfig(conf);
        var credential = config.credential();
        // The master may take long to respond, and the port must not be open meanwhile.
        var port =
                config.protect().orElse(credential.isPresent()) ? suspendPort(context) : Optional.<DriverPort>empty();
        boolean tenant = config.protect()
                .orElseGet(
                        () -> credential.isPresent() && isConfined(masters, credential.get(), config.connectSeconds()));
        var policy =
                AccessPolicy.of(Arrays.stream(conf.getAll()).collect(Collectors.toMap(Tuple2::_1, Tuple2::_2)), tenant);
        try {
            if (tenant) {
                conf.set(ApplicationConfig.PROTECT, "true");
                protectRpc(context, port, policy.enableAuthentication());
                // The driver keeps blocks in /tmp by default, where every user could read them.
                Arrays.stream(context.env().blockManager().diskBlockManager().localDirs())
                        .forEach(Utils::chmod700);
            }
            if (port.isPresent()) {
                port.get().resume();
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot protect the driver's port: " + e, e);
        }
        if (policy.protectUi()) {
            protectUi(conf);
        }
        policy.warnings().forEach(LOG::warn);
    }

    private static Optional<DriverPort> suspendPort(SparkContext context) {
        try {
            return Optional.of(new DriverPort(context.env()));
        } catch (ReflectiveOperationException | ClassCastException e) {
            LOG.info("Cannot control the driver's port in Spark {}: {}", context.version(), e.toString());
            return Optional.empty();
        }
    }

    private static boolean isConfined(String masters, Credential credential, long timeoutSeconds) {
        try {
            var rights = RightsQuery.fetch(masters, credential, Duration.ofSeconds(timeoutSeconds));
            if (rights.isEmpty()) {
                LOG.warn(
                        "This application is not protected from other tenants by default: the master rejects the credential of '{}'.",
                        credential.getPrincipal());
                return false;
            }
            return !new ObjectMapper().readTree(rights.get()).path("roles").isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot register with master '%s'. Check the address. Cause: %s"
                            .formatted(masters.replaceFirst("//.*@", "//"), e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the master.", e);
        }
    }

    private static void protectRpc(SparkContext context, Optional<DriverPort> port, boolean enable)
            throws ReflectiveOperationException {
        if (!enable && !context.env().securityManager().isAuthenticationEnabled()) {
            return;
        }
        if (port.isPresent()) {
            if (enable) {
                context.conf().setIfMissing("spark.authenticate.secret", randomSecret());
                context.conf().set(AccessPolicy.AUTHENTICATE, "true");
            }
            port.get().requireSecret();
            LOG.info("The driver and its executors accept only connections with this application's secret.");
        } else if (enable) {
            throw new IllegalStateException(
                    "Cannot turn on authentication: Spark %s differs from the tested release. Set 'spark.authenticate' yourself; see docs/workloads/spark.md."
                            .formatted(context.version()));
        } else {
            LOG.warn("Other tenants may be able to fetch this application's jars and files from the driver.");
        }
    }

    private static void protectUi(SparkConf conf) {
        try {
            var file = conf.get(AccessPolicy.UI_PASSWORD_FILE, "").strip();
            if (file.isEmpty()) {
                // Only its owner can read a temporary file.
                var generated = Files.writeString(Files.createTempFile("spark-ui-", ".password"), randomSecret());
                generated.toFile().deleteOnExit();
                file = generated.toString();
                conf.set(AccessPolicy.UI_PASSWORD_FILE, file);
            }
            var password = Files.readString(Path.of(file)).strip();
            if (password.isEmpty()) {
                throw new IllegalArgumentException("Cannot use '%s': '%s' is empty. Write a password into it."
                        .formatted(AccessPolicy.UI_PASSWORD_FILE, file));
            }
            var filter = UiPasswordFilter.class.getName();
            conf.set("spark.%s.param.%s".formatted(filter, UiPasswordFilter.PARAMETER), password);
            conf.set(AccessPolicy.UI_FILTERS, filter);
            LOG.info("The web UI accepts any user name with the password in '{}'.", file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot use '%s': %s".formatted(AccessPolicy.UI_PASSWORD_FILE, e), e);
        }
    }

    private static String randomSecret() {
        var bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
