package io.moorage.master.loop;

/** Where the loop's decisions go. Every method is called on the loop's thread and must not block or throw. */
public interface LoopOutlet extends LoopListener {
    /** This process cannot go on: the sentence says why. */
    void failed(String sentence, Throwable cause);
}
