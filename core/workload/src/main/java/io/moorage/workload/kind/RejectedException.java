package io.moorage.workload.kind;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;

/** Rejects a request to a {@link WorkloadKind}. Throw it before changing any state. */
@Stable
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Response response;

    /** Creates a rejection with an HTTP status, such as 409 or 422, and a message for the user. */
    public RejectedException(int status, String message) {
        this(Answer.message(status, message));
    }

    public RejectedException(Response response) {
        super("HTTP " + response.status(), null, false, false);
        this.response = response;
    }

    /** Returns a rejection with status 422 that lists the problems. */
    @Experimental
    public static RejectedException invalid(Problems problems) {
        var json = JsonText.object().put("message", "The request is not valid");
        var details = json.putArray("details");
        problems.all()
                .forEach(problem -> details.addObject()
                        .put("path", problem.path())
                        .putArray("errors")
                        .add(problem.message()));
        return new RejectedException(Answer.json(422, json));
    }

    /** Returns the response, for a route that the plugin serves itself. */
    public Response response() {
        return response;
    }
}
