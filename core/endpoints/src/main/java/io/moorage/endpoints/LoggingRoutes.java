package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.wire.Message;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mesos' {@code /logging/toggle}, and the same as calls: how much this process logs, and for how long it logs more. */
public final class LoggingRoutes {
    /** Who wants more for ever configures it. */
    private static final Duration MAX = Duration.ofDays(1);

    private final ProcessLog log;

    public LoggingRoutes(ProcessLog log) {
        this.log = log;
    }

    public void mount(Router router) {
        router.route("/logging/toggle").handler(this::toggle);
    }

    private void toggle(RoutingContext context) {
        var request = context.request();
        if (!HttpMethod.GET.equals(request.method())) {
            Refused.method(request, List.of(HttpMethod.GET)).answer(request.response());
            return;
        }
        try {
            answer(context, request.getParam("level"), request.getParam("duration"));
        } catch (IllegalArgumentException malformed) {
            new Refused(400, malformed.getMessage() + ".\n").answer(request.response());
        }
    }

    /** A GET that changes something: a page of another site could ask for it by showing a picture. */
    private void answer(RoutingContext context, @Nullable String level, @Nullable String duration) {
        if (level == null && duration == null) {
            new Refused(200, log.level() + "\n").answer(context.response());
        } else if (level == null || duration == null) {
            throw new IllegalArgumentException(
                    "Expecting '%s=value' in query".formatted(level == null ? "level" : "duration"));
        } else if ("cross-site".equals(context.request().getHeader("sec-fetch-site"))) {
            new Refused(403, "Cross-origin changes are not allowed").answer(context.response());
        } else {
            if (!level.matches("[0-9]{1,4}")) {
                throw new IllegalArgumentException("Invalid level '%s'".formatted(level));
            }
            set(Integer.parseInt(level), MesosDuration.parse(duration));
            context.response().end();
        }
    }

    private void set(int level, Duration duration) {
        if (duration.compareTo(MAX) > 0) {
            throw new IllegalArgumentException(
                    "The log level can be raised for at most %s".formatted(MesosDuration.format(MAX)));
        }
        log.setLevel(level, duration);
    }

    /** Answers GET_LOGGING_LEVEL. */
    public Message level() {
        return newMessage("master.Response.GetLoggingLevel")
                .set("level", (long) log.level())
                .build();
    }

    /**
     * Does what SET_LOGGING_LEVEL asks for.
     *
     * @throws IllegalArgumentException with a sentence if that cannot be
     */
    public void set(Message call) {
        long nanos = call.message("duration")
                .flatMap(duration -> duration.number("nanoseconds"))
                .orElse(0L);
        if (nanos < 0) {
            throw new IllegalArgumentException("The duration must not be negative");
        }
        set((int) Math.clamp(call.number("level").orElse(0L), 0L, 9L), Duration.ofNanos(nanos));
    }
}
