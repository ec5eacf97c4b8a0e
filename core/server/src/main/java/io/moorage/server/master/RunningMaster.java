package io.moorage.server.master;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.endpoints.ProcessLog;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.history.module.HistoryModule;
import io.moorage.trust.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A master in this process. */
public record RunningMaster(Master master, MasterAddress address) {
    static final List<String> MODULES = List.of(
            "CertificatesModule",
            "HistoryModule",
            "IntegrationsModule",
            "MesosModule",
            "MonitoringModule",
            "StorageModule",
            "ViewsModule");

    /** Adds the settings that differ between {@code moor master} and {@code moor up}. */
    public interface Setup {
        MasterConfig apply(MasterConfig config) throws IOException;
    }

    public static RunningMaster start(Invocation invocation, MasterFlags flags, Setup setup, ProcessLog log) {
        requireModules(Master.installedModules());
        try {
            var master = Master.start(setup.apply(flags.config()), log);
            flags.prices().ifPresent(master.module(HistoryModule.class).usageReports()::setPrices);
            boolean secure = flags.identity().secret().isPresent();
            if (secure) {
                var authority = flags.config().dataDir().resolve("authority.pem");
                new Authorities(invocation).remember(Certificates.parse(Files.readString(authority)));
            }
            return new RunningMaster(master, new MasterAddress(flags.http().host(), master.port(), secure));
        } catch (IOException | IllegalArgumentException broken) {
            throw FailedException.refused(
                    "Cannot start the master on %s:%d."
                            .formatted(flags.http().host(), flags.http().port()),
                    String.valueOf(broken.getMessage()),
                    "Fix the error above and retry. Use --http HOST:PORT to change the port or --data DIR to "
                            + "change the directory.");
        }
    }

    /** The JVM ignores a missing jar, so a master would run without alerts, backups or the checks against data loss. */
    static void requireModules(List<String> installed) {
        var missing = MODULES.stream().filter(name -> !installed.contains(name)).toList();
        if (!missing.isEmpty()) {
            throw FailedException.refused(
                    "Cannot start the master.",
                    "The installation lacks the jars of these modules: %s.".formatted(String.join(", ", missing)),
                    "Reinstall Moorage.");
        }
    }
}
