package io.moorage.service.model;

import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.TaskSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The variables of a service that its templates may use. */
final class TemplateVariables {
    private static final Pattern PORT = Pattern.compile("PORTS?|PORT\\d+|PORT_\\w+");
    private static final Pattern OTHERS =
            Pattern.compile("HOST|MARATHON_APP_(ID|VERSION|DOCKER_IMAGE|LABELS|LABEL_\\w+)|MARATHON_CONTAINER_ID"
                    + "|MARATHON_(APP|CONTAINER)_RESOURCE_(CPUS|MEM|DISK|GPUS)|(ENDPOINT|EP_HOST|EP_CONTAINER)_\\w+");

    private TemplateVariables() {}

    static boolean mayBeSet(String name) {
        return PORT.matcher(name).matches() || OTHERS.matcher(name).matches();
    }

    /** Rejects the variables of ports that the app does not have. */
    static void checkPorts(Cursor app, TaskSpec spec, Networking networking) {
        if (spec.files().isEmpty()) {
            return;
        }
        var known = new HashSet<>(spec.env().keySet());
        for (int i = 0; i < networking.ports().size(); i++) {
            var port = networking.ports().get(i);
            known.addAll(List.of("PORT", "PORTS", "PORT" + i, "PORT_" + networking.requested(port)));
            port.name()
                    .ifPresent(name ->
                            known.add("PORT_" + name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_")));
        }
        spec.files()
                .forEach((path, file) -> file.parse().variables().stream()
                        .filter(use -> use.fallback().isEmpty()
                                && PORT.matcher(use.name()).matches()
                                && !known.contains(use.name()))
                        .findFirst()
                        .ifPresent(use -> app.invalidAt(
                                "files/" + path,
                                "Line %d of the template uses '%s', but the app has no such port.",
                                use.line(),
                                Cursor.shorten(use.name()))));
    }
}
