package io.moorage.endtoend;

/** A read or write of a register that starts with the value 1. The times are nanoseconds of one monotonic clock. */
record RegisterOperation(String register, Kind kind, int client, long start, long end, int value) {
    enum Kind {
        READ,
        WRITE,
        /** A write without a response or with a 5xx status. It may take effect at any later time, or never. */
        UNKNOWN_WRITE,
        /** A write whose client gave up while its master was paused. It takes effect before its end, or never. */
        ABANDONED_WRITE
    }
}
