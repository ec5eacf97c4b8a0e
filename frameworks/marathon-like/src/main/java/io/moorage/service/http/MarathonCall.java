package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.service.engine.ServiceDefaults;
import io.moorage.service.engine.TenantView;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Refusals;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Parsed;
import java.util.List;

/** Reads the parts that Marathon's requests have in common, and rejects a request in which one is invalid. */
final class MarathonCall {
    private MarathonCall() {}

    static AppId appId(List<String> path) {
        var text = "/" + String.join("/", path);
        return AppId.parse(text)
                .orElseThrow(() -> reject(Refusals.invalidObject(
                        "/id", "Invalid app ID '%.60s': %s.".formatted(text, AppId.problem(text)))));
    }

    static App app(TenantView view, AppId id) {
        return view.app(id, false).orElseThrow(() -> reject(Refusals.noApp(id)));
    }

    static App appOrPod(TenantView view, List<String> path) {
        var id = appId(path);
        return view.app(id).orElseThrow(() -> reject(Refusals.noApp(id)));
    }

    static JsonNode body(Call call) {
        call.foreignMediaType().ifPresent(type -> {
            throw reject(
                    Kind.NO_JSON,
                    "Unsupported content type '%s': %s %s requires JSON. Send the header 'Content-Type: application/json'."
                            .formatted(type, call.method(), call.path()));
        });
        return switch (call.bodyAllowingDuplicateKeys()) {
            case Parsed.Document document -> document.node();
            case Parsed.Malformed malformed -> throw reject(Refusals.invalidJson("", malformed.sentence()));
        };
    }

    /** Returns whether a DELETE deletes persistent volumes at once. */
    static boolean wipe(Call call, ServiceDefaults defaults) {
        return call.flag("wipe", !defaults.deleteKeepsVolumes());
    }

    static boolean force(Call call) {
        return call.flag("force", false);
    }
}
