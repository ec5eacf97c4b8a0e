package io.moorage.master.frameworks;

import io.moorage.api.FrameworkId;
import io.moorage.engine.command.Command;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.StateApi;

/** Tears down frameworks. */
public final class FrameworkRoutes implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.command(
                StateApi.TEAR_DOWN_FRAMEWORK,
                (call, ticket) ->
                        new Command.TearDownFramework(ticket, new FrameworkId(call.parameter("frameworkId"))));
    }
}
