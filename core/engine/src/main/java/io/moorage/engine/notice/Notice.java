package io.moorage.engine.notice;

import java.util.regex.Pattern;

/** A change, described in a full sentence. Quoted IDs of agents and instances get the short forms that commands accept. */
public record Notice(Subject subject, boolean warning, String message) {
    private static final Pattern AGENT = Pattern.compile("'[0-9a-f-]{36}-(A\\d+)'");
    private static final Pattern INSTANCE =
            Pattern.compile("\\.instance-([0-9a-f]{8})[0-9a-f-]*+(?:\\._app|(\\.[\\w-]++))\\.\\d++'");

    public Notice {
        message = INSTANCE.matcher(AGENT.matcher(message).replaceAll("'$1'")).replaceAll(".$1$2'");
    }
}
