package io.moorage.master.loop;

import io.moorage.api.Epoch;
import io.moorage.engine.command.Command;
import io.moorage.engine.registry.AppendResult;
import io.moorage.grid.Copy;

/** What the loop's thread is told. */
sealed interface LoopMessage {
    /**
     * For the engine; void if another epoch has begun.
     *
     * @param handled called on the loop's thread afterwards, void or not; must not block
     */
    record Submit(Epoch epoch, Command command, Runnable handled) implements LoopMessage {
        Submit(Epoch epoch, Command command) {
            this(epoch, command, () -> {});
        }
    }

    /** The fate of the append that this leadership has in flight. */
    record Appended(long leadership, AppendResult result) implements LoopMessage {}

    /** A standby's next copy; {@code accepted} runs on the loop before readers see it. */
    record Followed(Copy copy, Runnable accepted) implements LoopMessage {}

    record Leading(Epoch epoch) implements LoopMessage {}

    record NotLeading(Epoch epoch) implements LoopMessage {}

    record RegistryFailed(String sentence, Throwable cause) implements LoopMessage {}

    record Close() implements LoopMessage {}
}
