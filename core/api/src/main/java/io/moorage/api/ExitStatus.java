package io.moorage.api;

import io.moorage.api.format.TypeName;

/** The way in which a task terminated, if known. */
@Stable
public sealed interface ExitStatus {
    /** The task exited with the given code. */
    @TypeName("Exited")
    record Exited(int code) implements ExitStatus {}

    /** A signal terminated the task. Signal 9 is distinct from exit code 137. */
    @TypeName("Signalled")
    record Signalled(int signal) implements ExitStatus {}

    /** The kernel killed the task for exceeding its memory limit. */
    @TypeName("OutOfMemory")
    record OutOfMemory() implements ExitStatus {}

    /** The exit was not observed, for example because the parent process had been killed. */
    @TypeName("Unknown")
    record Unknown() implements ExitStatus {}
}
