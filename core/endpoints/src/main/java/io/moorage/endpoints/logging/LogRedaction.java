package io.moorage.endpoints.logging;

import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes request bytes and credentials from log text. Our own messages contain neither, but decoders and parsers quote
 * their input in exceptions, and libraries log those.
 */
public final class LogRedaction {
    private static final String REDACTED = "[redacted]";
    private static final int CAUSES_MAX = 20;

    /** Exceptions of these classes, or thrown by them, quote the input that they reject. */
    private static final Pattern PARSER = Pattern.compile("io\\.netty\\.handler\\.codec\\.|NotSslRecordException"
            + "|^com\\.fasterxml\\.jackson\\.|^io\\.vertx\\.core\\.json\\.|RFC3986|^java\\.net\\.UR[IL]"
            + "|^io\\.vertx\\.core\\.http\\.impl\\.headers\\.|^io\\.vertx\\.core\\.http\\.impl\\.HttpUtils");

    /** Each keeps its first group. They apply to messages that were logged without their exception. */
    private static final List<Pattern> SENSITIVE = List.of(
            Pattern.compile("(not an SSL/TLS record: |Hex dump for [\\w ]{1,30}: |Unexpected HTTP/1\\.x request: ).*"),
            Pattern.compile("(Unrecognized token |\\[Source: |invalid hex byte |unterminated escape sequence ).*"),
            Pattern.compile("(Failed to parse (?:body into JSON|field '\\w+'): ).*"),
            Pattern.compile("(moor(?:1|owner1|cred1|renewed1|login1|-(?:join|master|ingress)-1)\\.)[\\w-]+\\.[\\w-]+"),
            Pattern.compile("(?i)(authorization\"?[:=] ?\"?(?:bearer|basic) )[\\w.+/=~-]+"),
            Pattern.compile("(://)[^\\s/@:]*:[^\\s/@]*(?=@)"),
            Pattern.compile("(?i)([?&][\\w-]{0,30}(?:token|ticket|secret|password|signature|key)=)[^\\s&'\"]+"));

    private LogRedaction() {}

    public static String apply(String text) {
        return apply(text, null);
    }

    /** Returns the rendered text of an event, which may include the stack trace of its exception, without such parts. */
    static String apply(String text, @Nullable IThrowableProxy thrown) {
        var result = withoutInput(text, thrown, CAUSES_MAX);
        for (var pattern : SENSITIVE) {
            result = pattern.matcher(result).replaceAll("$1" + REDACTED);
        }
        return result;
    }

    private static String withoutInput(String text, @Nullable IThrowableProxy thrown, int depth) {
        if (thrown == null || depth == 0) {
            return text;
        }
        var message = thrown.getMessage();
        var cause = thrown.getCause();
        // A wrapper that only repeats its cause, such as a failed TLS handshake, is treated like the cause.
        boolean wrapper = cause != null && (cause.getClassName() + ": " + cause.getMessage()).equals(message);
        var result = message != null && !message.isBlank() && !wrapper && quotesInput(thrown)
                ? text.replace(message, REDACTED)
                : text;
        for (var suppressed : thrown.getSuppressed()) {
            result = withoutInput(result, suppressed, depth - 1);
        }
        return withoutInput(result, cause, depth - 1);
    }

    private static boolean quotesInput(IThrowableProxy thrown) {
        if (PARSER.matcher(thrown.getClassName()).find()) {
            return true;
        }
        if (thrown.getClassName().startsWith("javax.net.ssl.")) {
            return false;
        }
        for (var frame : thrown.getStackTraceElementProxyArray()) {
            var name = frame.getStackTraceElement().getClassName();
            if (PARSER.matcher(name).find()) {
                return true;
            }
            if (!name.startsWith("java.") && !name.contains("io.netty.util.")) {
                return false;
            }
        }
        return false;
    }
}
