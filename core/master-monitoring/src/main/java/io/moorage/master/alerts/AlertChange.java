package io.moorage.master.alerts;

import io.moorage.protocol.api.AlertApi.ClusterAlert;

/** One item of a message. */
record AlertChange(Event event, ClusterAlert alert, String message) {
    static final String CRITICAL = "critical";

    enum Event {
        STARTED,
        /** A warning has become critical. */
        ESCALATED,
        ENDED
    }

    /** Returns "critical", "warning" or "ended". */
    String status() {
        return event == Event.ENDED ? "ended" : alert.severity();
    }
}
