package io.moorage.master.mesos.operator;

import io.moorage.endpoints.ProcessLog;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.mesos.FrameworkStreams;
import io.moorage.master.mesos.SchedulerRoutes;
import io.moorage.master.secrets.Secrets;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;

/** Serves Mesos' scheduler API, operator API and older endpoints. */
public record MesosFeature(
        MasterContext master,
        ThisMaster description,
        ClusterHistory history,
        FrameworkStreams frameworks,
        OperatorStreams operators,
        Secrets secrets,
        ProcessLog log)
        implements Feature {
    @Override
    public boolean isBusy() {
        return true;
    }

    @Override
    public void mount(Routes routes) {
        var vertx = master.vertx();
        var loop = master.loop();
        var dispatcher = new OperatorCallDispatcher(loop, master.tickets(), master.audit(), master.authority());
        new SchedulerRoutes(
                        vertx, loop, master.tickets(), frameworks, master.authority(), master.audit(), history, secrets)
                .mount(routes);
        new ClassicRoutes(vertx, loop, master.visible(), dispatcher, description, history).mount(routes);
        new OperatorRoutes(vertx, loop, master.visible(), dispatcher, description, history, operators, log)
                .mount(routes);
    }
}
