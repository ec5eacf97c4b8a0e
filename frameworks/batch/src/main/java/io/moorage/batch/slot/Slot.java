package io.moorage.batch.slot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskMailbox;
import io.moorage.batch.model.IndexRange;
import io.moorage.workload.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** The stored progress of one slot: the indexes that it has been given, and how far its outbox has been read. */
public final class Slot {
    private static final Pattern EXIT_CODE = Pattern.compile("[0-9]{1,3}");
    private static final int LINE_CHARS_MAX = 32;

    /** The line that reports a slot's first result file. */
    static final String RESULT_LINE = "late result";

    private final Deque<Integer> queue = new ArrayDeque<>();
    private int done;
    private long offset;
    private boolean firstStarted;
    private boolean late;
    private boolean closed;
    private boolean damaged;
    private boolean resultFiles;
    private String bootId = "";

    /** The end of one attempt. */
    public record Exit(int ordinal, int code) {}

    /** Returns the ordinals without a result, in the order in which they run. */
    public Deque<Integer> queue() {
        return queue;
    }

    /** Returns the number of results. */
    public int done() {
        return done;
    }

    public long offset() {
        return offset;
    }

    /** Returns whether the first of the queue is known to have started. */
    public boolean isFirstStarted() {
        return firstStarted;
    }

    /** Returns whether the first of the queue has exceeded its time limit. */
    public boolean isLate() {
        return late;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether the outbox has been changed or has lost data, so that any index of the queue may have run. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Returns whether an index has written a result file. The job stores this, and the slot does not. */
    public boolean hasResultFiles() {
        return resultFiles;
    }

    public void markLate() {
        late = true;
    }

    /** Lets the slot exit after its current index. */
    public void close() {
        closed = true;
    }

    /** Reads the complete lines of a reply, and takes the indexes that have ended from the queue. */
    public List<Exit> read(TaskMailbox.Reply reply, IndexRange range) {
        if (bootId.isEmpty() && reply.running()) {
            bootId = reply.bootId();
        }
        var exits = new ArrayList<Exit>();
        var text = new String(reply.data().toBytes(), StandardCharsets.ISO_8859_1);
        int from = 0;
        for (int end = text.indexOf('\n'); end >= 0 && !damaged; end = text.indexOf('\n', from)) {
            var line = text.substring(from, end);
            resultFiles |= line.equals(RESULT_LINE);
            damaged = !readLine(line.split(" ", -1), range, exits);
            from = end + 1;
        }
        offset += from;
        damaged |= text.length() - from > LINE_CHARS_MAX
                || (offset > 0 && reply.size() < offset)
                || (!bootId.isEmpty() && !bootId.equals(reply.bootId()));
        return exits;
    }

    private boolean readLine(String[] words, IndexRange range, List<Exit> exits) {
        boolean first = words.length > 1
                && !queue.isEmpty()
                && words[1].equals(Integer.toString(range.index(queue.getFirst())));
        if (words[0].equals("late")) {
            late |= first && firstStarted; // Its result may have come just before.
        } else if (words[0].equals("start") && first && !firstStarted) {
            firstStarted = true;
        } else if (words[0].equals("exit")
                && first
                && words.length == 3
                && EXIT_CODE.matcher(words[2]).matches()) {
            exits.add(new Exit(queue.removeFirst(), Integer.parseInt(words[2])));
            done++;
            firstStarted = false;
            late = false;
        } else {
            return false;
        }
        return true;
    }

    public ObjectNode toJson() {
        var json = JsonText.object()
                .put("done", done)
                .put("offset", offset)
                .put("firstStarted", firstStarted)
                .put("late", late)
                .put("closed", closed)
                .put("damaged", damaged)
                .put("bootId", bootId);
        queue.forEach(json.putArray("queue")::add);
        return json;
    }

    public static Slot of(JsonNode json) {
        var slot = new Slot();
        json.required("queue").forEach(ordinal -> slot.queue.add(ordinal.asInt()));
        slot.done = json.required("done").asInt();
        slot.offset = json.required("offset").asLong();
        slot.firstStarted = json.path("firstStarted").asBoolean();
        slot.late = json.path("late").asBoolean();
        slot.closed = json.path("closed").asBoolean();
        slot.damaged = json.path("damaged").asBoolean();
        slot.bootId = json.path("bootId").asText();
        return slot;
    }
}
