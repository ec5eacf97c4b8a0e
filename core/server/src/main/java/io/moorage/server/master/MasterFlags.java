package io.moorage.server.master;

import io.moorage.master.MasterConfig;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.usage.report.Prices;
import java.util.Optional;

/**
 * The settings of a master, from its flags.
 *
 * @param prices for usage reports
 */
public record MasterFlags(MasterConfig config, Optional<Prices> prices) {
    public HttpConfig http() {
        return config.http();
    }

    public IdentityConfig identity() {
        return config.identity();
    }
}
