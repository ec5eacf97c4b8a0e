package io.moorage.agent.keeper;

/** Why the keeper refused. The number is what the protocol carries: never reuse one. */
public enum RefusalCode {
    BAD_REQUEST(1),
    VERSION(2),
    UNKNOWN_TASK(3),
    TASK_ENDED(4),
    TASK_ALIVE(5),
    SPAWN_FAILED(6),
    SIGNAL_FAILED(7),
    TOO_MANY(8),
    LOG_UNWRITABLE(9),
    INTERNAL(10),
    SPAWN_UNDER_WAY(11);

    private final int number;

    RefusalCode(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    /** The code of that number; {@link #INTERNAL} for one that only a newer keeper knows. */
    static RefusalCode ofNumber(int number) {
        for (RefusalCode code : values()) {
            if (code.number == number) {
                return code;
            }
        }
        return INTERNAL;
    }
}
