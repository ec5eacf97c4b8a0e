package io.moorage.workload.notify;

import io.moorage.api.Internal;

/** Escaping for the messages of Slack and similar chats. */
@Internal
public final class ChatText {
    private static final String ELLIPSIS = " ...";

    private ChatText() {}

    /**
     * Keeps text inside its code span. Slack reads mentions and links between angle brackets. Other chats read them after
     * an at sign, so a zero-width space follows it.
     */
    public static String escape(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}&&[^\\n]]", " ")
                .replace('`', '\'')
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("@", "@\u200B");
    }

    /**
     * Returns a text of at most {@code max} characters. A longer one is cut after a word, if it has any, and ends with "...".
     *
     * @since 0.6
     */
    public static String shorten(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        int limit = max - ELLIPSIS.length();
        int space = text.lastIndexOf(' ', limit);
        int end = space > limit / 2 ? space : limit - (Character.isLowSurrogate(text.charAt(limit)) ? 1 : 0);
        return text.substring(0, end).stripTrailing() + ELLIPSIS;
    }
}
