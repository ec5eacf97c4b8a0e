package io.moorage.workload.stream;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.nio.charset.StandardCharsets;

/**
 * One event in the {@code text/event-stream} format of the HTML standard.
 *
 * @param role the role that the event concerns; callers confined to other roles do not receive it
 * @param id the value that a reconnecting client sends as {@code Last-Event-ID}, or an empty string
 */
@Experimental
public record ServerSentEvent(Role role, String type, String id, String data) {
    public ServerSentEvent {
        if (hasControl(type) || hasControl(id)) {
            throw new IllegalArgumentException("An event's type and ID must not contain control characters.");
        }
    }

    byte[] encode() {
        var text = (id.isEmpty() ? "" : "id: " + id + "\n") + "event: " + type + "\ndata: "
                + data.replace("\r\n", "\n").replace('\r', '\n').replace("\n", "\ndata: ") + "\n\n";
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static boolean hasControl(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }
}
