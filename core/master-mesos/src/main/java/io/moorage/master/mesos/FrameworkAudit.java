package io.moorage.master.mesos;

import io.moorage.master.server.AuditLog;
import io.moorage.wire.Message;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** What of a framework's calls is written down: that it came, changed or went; and apart from that, what it did with offers and tasks. */
final class FrameworkAudit {
    private static final Set<String> OF_ITSELF = Set.of("SUBSCRIBE", "UPDATE_FRAMEWORK", "TEARDOWN");

    private FrameworkAudit() {}

    static void owe(AuditLog audit, RoutingContext context, Message call) {
        if (OF_ITSELF.contains(type(call))) {
            audit.owe(context);
            AuditLog.asked(context, asked(call));
        }
    }

    /** Without a line for what changes nothing. */
    static void tasks(AuditLog audit, RoutingContext context, Message call) {
        var accept = call.message("accept");
        if (type(call).equals("ACCEPT")
                && accept.filter(with -> !with.messages("operations").isEmpty()).isPresent()) {
            var operations = new JsonObject();
            long tasks = 0;
            for (var operation : accept.get().messages("operations")) {
                var type = operation.text("type").orElse("UNKNOWN");
                operations.put(type, operations.getInteger(type, 0) + 1);
                tasks += operation
                        .message("launch")
                        .map(launch -> launch.messages("task_infos").size())
                        .orElse(0);
            }
            audit.tasks(context, asked(call).put("operations", operations).put("tasks", tasks), 202);
        }
    }

    private static JsonObject asked(Message call) {
        var asked = new JsonObject().put("type", type(call));
        call.message("framework_id").flatMap(id -> id.text("value")).ifPresent(id -> asked.put("frameworkId", id));
        call.message("kill")
                .flatMap(kill -> kill.message("task_id"))
                .flatMap(id -> id.text("value"))
                .ifPresent(id -> asked.put("taskId", id));
        call.message("subscribe")
                .flatMap(subscribe -> subscribe.message("framework_info"))
                .flatMap(info -> info.text("name"))
                .ifPresent(name -> asked.put("name", name));
        return asked;
    }

    private static String type(Message call) {
        return call.text("type").orElse("");
    }

    /** A kill is answered once it is committed, and written down with that. */
    static void killed(AuditLog audit, RoutingContext context, Message call, int status) {
        if (type(call).equals("KILL")) {
            audit.tasks(context, asked(call), status);
        }
    }
}
