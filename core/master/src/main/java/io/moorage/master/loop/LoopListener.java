package io.moorage.master.loop;

import io.moorage.api.Epoch;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.turn.Released;

/** Follows a master's loop while it leads. Every method is called on the loop's thread and must not block or throw. */
public interface LoopListener {
    /** This master leads; its first turn is on its way. {@link MasterLoop#published} is empty until that is released. */
    default void began(Epoch epoch) {}

    /** The effect of a released turn, in order. */
    default void perform(Effect effect) {}

    /** A turn is released, published and its effects are performed. */
    default void released(Epoch epoch, Released released) {}

    /** This leadership is over; all that belongs to it is to be thrown away. */
    default void ended(Epoch epoch, String reason) {}
}
