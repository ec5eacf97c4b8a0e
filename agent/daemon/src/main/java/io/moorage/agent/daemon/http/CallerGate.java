package io.moorage.agent.daemon.http;

import io.moorage.endpoints.CallerProof;
import io.moorage.endpoints.Refused;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets in who may look at this agent: the one place for all of its routes. It has no passwords and no lists of its own; it shows what the caller
 * showed to a master, and takes its word for a few seconds.
 */
public final class CallerGate implements Handler<RoutingContext> {
    /** For so long a token that was revoked still opens this agent. */
    static final Duration BELIEVED = Duration.ofSeconds(5);

    static final int CALLERS_MAX = 1_000;

    /** As Mesos' agents leave them open. */
    private static final Set<String> PUBLIC = Set.of("/health", "/version", "/version.json");

    private final Masters masters;
    private final boolean authenticatesOwner;
    private final InstantSource clock;
    private final Map<CallerProof, Answer> answers = new LinkedHashMap<>();

    private record Answer(Future<Access> access, Instant until) {}

    /** Where it is known who somebody is. */
    public interface Masters {
        /**
         * What a master says of whoever shows that.
         *
         * @return the status and the body; fails if no master can be reached
         */
        Future<Said> ask(CallerProof proof);
    }

    /** @param body empty unless the status is 200 */
    public record Said(int status, JsonObject body) {}

    /** Ends in a refusal. */
    private static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final int status;

        RefusedException(int status, String sentence) {
            super(sentence, null, false, false);
            this.status = status;
        }
    }

    /** @param authenticatesOwner whether the masters also decide the local owner's requests without a token */
    public CallerGate(Masters masters, boolean authenticatesOwner, InstantSource clock) {
        this.authenticatesOwner = authenticatesOwner;
        this.masters = masters;
        this.clock = clock;
    }

    @Override
    public void handle(RoutingContext context) {
        var path = AgentRoutes.bare(context.normalizedPath());
        var proof = CallerProof.of(context.request());
        if (PUBLIC.contains(path) || (!authenticatesOwner && proof.fromOwner())) {
            Access.ALL.remember(context);
            context.next();
            return;
        }
        context.request().pause(); // its body waits for whoever reads it
        access(proof)
                .onSuccess(access -> {
                    access.remember(context);
                    context.request().resume();
                    context.next();
                })
                .onFailure(error -> {
                    context.request().resume();
                    refuse(context, error, path);
                });
    }

    private Future<Access> access(CallerProof proof) {
        var now = clock.instant();
        synchronized (answers) {
            var answer = answers.get(proof);
            if (answer != null && now.isBefore(answer.until)) {
                return answer.access;
            }
            answers.values().removeIf(old -> !now.isBefore(old.until));
            if (answers.size() >= CALLERS_MAX) {
                answers.remove(answers.keySet().iterator().next());
            }
            var asked = masters.ask(proof).map(CallerGate::judged);
            answers.put(proof, new Answer(asked, now.plus(BELIEVED)));
            return asked.onFailure(error -> forgetUnlessRefused(proof, error));
        }
    }

    /** That no master could be asked is true for that moment alone. */
    private void forgetUnlessRefused(CallerProof proof, Throwable error) {
        if (!(error instanceof RefusedException refused) || refused.status == 503) {
            synchronized (answers) {
                answers.remove(proof);
            }
        }
    }

    private static Access judged(Said said) {
        return switch (said.status) {
            case 200 -> Access.read(said.body);
            case 401 -> throw new RefusedException(401, "401 Unauthorized.");
            case 403 -> throw new RefusedException(403, "403 Forbidden.");
            default ->
                throw new RefusedException(
                        503,
                        "Cannot authenticate the request yet: the master returned status %d. Try again."
                                .formatted(said.status));
        };
    }

    private static void refuse(RoutingContext context, Throwable error, String path) {
        var response = context.response();
        int status = error instanceof RefusedException refused ? refused.status : 503;
        if (status == 401) {
            boolean changes = path.startsWith("/api/v1") || path.startsWith("/logging");
            response.putHeader(
                    "www-authenticate", "Basic realm=\"mesos-agent-%s\"".formatted(changes ? "readwrite" : "readonly"));
        } else if (status == 503) {
            response.putHeader("retry-after", "1");
        }
        var sentence = error instanceof RefusedException
                ? String.valueOf(error.getMessage())
                : "Cannot authenticate the request: the agent cannot reach a master.";
        new Refused(status, sentence).answer(response);
    }
}
