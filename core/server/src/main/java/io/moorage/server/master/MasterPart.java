package io.moorage.server.master;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Surroundings;
import io.moorage.endpoints.ProcessLog;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.server.process.BundledPlugins;
import io.moorage.trust.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A master in this process, with the plugins that this moor brings along. */
public final class MasterPart {

    private MasterPart() {}

    public static Master start(
            Surroundings surroundings,
            Path data,
            MasterFlags flags,
            boolean needsAgent,
            MasterConfig.Limits limits,
            ProcessLog log) {
        try {
            var config = MasterConfig.in(data)
                    .listeningOn(flags.http())
                    .withGridPort(flags.gridPort())
                    .needingAgent(needsAgent)
                    .withLimits(limits)
                    .withAllocator(flags.allocator())
                    .asking(flags.identity())
                    .withPlugins(new MasterConfig.Plugins(
                            BundledPlugins.directories(surroundings),
                            Map.of(),
                            flags.pluginSettings(),
                            flags.trusted(),
                            flags.destinations()));
            var master = Master.start(
                    flags.masters().isEmpty()
                            ? config
                            : flags.joining() ? config.joining(flags.masters()) : config.among(flags.masters()),
                    log);
            flags.prices().ifPresent(master.usageReports()::setPrices);
            if (flags.identity().secret().isPresent()) {
                new Authorities(surroundings)
                        .remember(Certificates.parse(Files.readString(data.resolve("authority.pem"))));
            }
            return master;
        } catch (IOException | IllegalArgumentException broken) {
            throw FailedException.refused(
                    "Cannot start the master on %s:%d."
                            .formatted(flags.http().host(), flags.http().port()),
                    String.valueOf(broken.getMessage()),
                    "Fix the error above and retry. Use --http HOST:PORT to change the port or --data DIR to "
                            + "change the directory.");
        }
    }
}
