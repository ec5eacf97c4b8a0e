package io.moorage.master.plugins.status;

/** What a source opens is not there yet; the message is a sentence for the operator, and the source is opened again later. */
public final class AwaitedException extends Exception {
    private static final long serialVersionUID = 1L;

    public AwaitedException(String sentence) {
        super(sentence);
    }
}
