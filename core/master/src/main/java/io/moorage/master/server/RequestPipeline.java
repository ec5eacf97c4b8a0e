package io.moorage.master.server;

import io.moorage.master.server.Routes.Route;
import io.moorage.protocol.Consistency;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.StandbyMode;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.ext.web.RoutingContext;

/** Applies an operation's declaration to a request: standby mode, authentication, audit, permission and consistency. */
record RequestPipeline(MasterContext master, Standby standby, Routes.StateCopy copy, ReadBarrier barrier) {
    void serve(RoutingContext context, Route route) {
        Runnable serveHere = guarded(context, () -> {
            if (admit(context, route.operation())) {
                withState(context, route);
            }
        });
        Runnable rest = guarded(context, () -> {
            if (!standby.divert(context, route.operation().standby())) {
                master.gate().afterPasswordCheck(context, route.operation(), serveHere);
            }
        });
        if (route.operation().standby() == StandbyMode.COPY && !master.gate().needsLeader(context)) {
            copy.pinIfCurrent(context, rest);
        } else {
            rest.run();
        }
    }

    private static Runnable guarded(RoutingContext context, Runnable step) {
        return () -> {
            try {
                step.run();
            } catch (RuntimeException e) {
                context.fail(e);
            }
        };
    }

    /** Returns false if the request has been answered. */
    private boolean admit(RoutingContext context, Operation<?, ?> operation) {
        if (!master.gate().authenticate(context, operation)) {
            return false;
        }
        if (!isDecodable(context.request().uri())) {
            Answers.message(context.response(), 400, "Cannot decode the request URL.");
            return false;
        }
        if (operation.permission().scheme() == Permission.Scheme.NONE) {
            AuditLog.anonymous(context);
        }
        if (operation.path().startsWith(Operation.ROOT) && operation.permission() != Permission.COMPUTE) {
            master.audit().oweIfChanging(context);
        }
        if (operation.permission() == Permission.MASTER && !master.peers().isMaster(context.request())) {
            Answers.refuse(context, 403, "Only masters of this cluster may use this path.");
            return false;
        }
        var denial = master.gate().denial(context, operation.permission());
        denial.ifPresent(message -> Answers.refuse(context, 403, message));
        return denial.isEmpty();
    }

    private static boolean isDecodable(String uri) {
        try {
            if (uri.indexOf('%') >= 0) {
                var decoder = new QueryStringDecoder(uri);
                decoder.path();
                decoder.parameters();
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void withState(RoutingContext context, Route route) {
        var consistency = route.operation().consistency();
        if (consistency == Consistency.NONE) {
            route.handler().handle(context);
        } else {
            barrier.pass(context, consistency, () -> route.handler().handle(context));
        }
    }
}
