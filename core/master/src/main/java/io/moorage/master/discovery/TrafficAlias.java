package io.moorage.master.discovery;

import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import java.util.Objects;

/** Gives clients one path for the figures of routes, whichever plugin has the catalog. */
public record TrafficAlias(MasterContext master) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.alias(
                Operation.ROOT + "/traffic",
                context -> PluginDeclarations.of(
                                master.loop().published().state().decided())
                        .catalog()
                        .flatMap(declared -> declared.traits().catalog())
                        .map(path -> path + "/traffic?"
                                + Objects.requireNonNullElse(context.request().query(), "")));
    }
}
