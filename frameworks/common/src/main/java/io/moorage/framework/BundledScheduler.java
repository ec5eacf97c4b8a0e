package io.moorage.framework;

import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.framework.state.Quarantine;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.spec.StoredSpecs;

/** The base of the bundled schedulers, which all apply the launch policy and keep working when the state is full. */
public abstract class BundledScheduler extends TurnScheduler implements StoredSpecs, StateLimitListener {
    private final String name;

    /** Creates the scheduler of the framework that error messages call {@code name}. */
    protected BundledScheduler(String name) {
        this.name = name;
    }

    /** Logs a warning for each unreadable record. The pattern has the key as argument 0 and the error as argument 1. */
    protected final void logUnreadable(Quarantine quarantine, String pattern) {
        var log = System.getLogger(getClass().getName());
        quarantine.errors().forEach((key, error) -> log.log(System.Logger.Level.WARNING, pattern, key, error));
    }

    @Override
    protected Response failure() {
        return Answer.message(500, failureMessage());
    }

    protected final String failureMessage() {
        return "Internal error in the %s framework. See the log for details.".formatted(name);
    }
}
