package io.moorage.cron.http;

import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.util.Optional;

/** Responses in Chronos' format. It uses status 400 for every invalid request, and for an unknown job. */
final class ChronosAnswer {
    private ChronosAnswer() {}

    /** Returns status 204, or 400 if the command was rejected. */
    static Response done(Optional<String> rejection) {
        return rejection.map(ChronosAnswer::bad).orElseGet(() -> Answer.empty(204));
    }

    static Response bad(String message) {
        return refused(Refusal.of(Kind.MALFORMED, message));
    }

    static Response refused(Refusal refusal) {
        return error(refusal.kind().status(), refusal.kind().reasonPhrase(), refusal.message());
    }

    static Response error(int status, String reasonPhrase, String message) {
        return Answer.json(status, JsonText.object().put("status", reasonPhrase).put("message", message));
    }
}
