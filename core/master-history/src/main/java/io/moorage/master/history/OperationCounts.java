package io.moorage.master.history;

import io.moorage.api.OperationState;
import io.moorage.api.ResourceOperation;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Operations on resources, by Mesos' names: all together and by type, of each how many there were and what became of them. They are
 * done at once or not at all, so none is ever pending.
 */
final class OperationCounts {
    private static final String PREFIX = "master/operations/";
    private static final List<String> TYPES = List.of(
            "create", "create_disk", "destroy", "destroy_disk", "grow_volume", "reserve", "shrink_volume", "unreserve");
    private static final List<String> FATES = List.of(
            "total",
            "dropped",
            "error",
            "failed",
            "finished",
            "gone_by_operator",
            "pending",
            "recovering",
            "unreachable");

    static final List<String> NAMES = Stream.concat(
                    Stream.of(""), TYPES.stream().map(type -> type + "/"))
            .flatMap(type -> FATES.stream().map(fate -> PREFIX + type + fate))
            .toList();

    private final Tally tally;

    OperationCounts(Tally tally) {
        this.tally = tally;
    }

    void judged(ResourceOperation operation, OperationState state) {
        add(type(operation), state);
    }

    /** Those of an accept that could not be read are in error before the loop hears of them. */
    void misread(Message accept, Batch read) {
        var unread = accept.messages("operations").stream()
                .flatMap(operation -> operation.text("type").stream())
                .map(type -> type.toLowerCase(Locale.ROOT))
                .filter(TYPES::contains)
                .collect(Collectors.toCollection(ArrayList::new));
        if (unread.isEmpty()) {
            return; // as nearly always: it launches tasks
        }
        for (var call : read.calls()) {
            if (call instanceof Accept known) {
                known.operations().forEach(operation -> {
                    if (operation instanceof Convert convert) {
                        unread.remove(type(convert.change()));
                    }
                });
            }
        }
        unread.forEach(type -> add(type, OperationState.OPERATION_ERROR));
    }

    private void add(String type, OperationState state) {
        var fate = state.name().substring("OPERATION_".length()).toLowerCase(Locale.ROOT);
        for (var prefix : List.of(PREFIX, PREFIX + type + "/")) {
            tally.add(prefix + "total");
            tally.add(prefix + fate);
        }
    }

    private static String type(ResourceOperation operation) {
        return switch (operation) {
            case ResourceOperation.Reserve reserve -> "reserve";
            case ResourceOperation.Unreserve unreserve -> "unreserve";
            case ResourceOperation.Create create -> "create";
            case ResourceOperation.Destroy destroy -> "destroy";
            case ResourceOperation.Grow grow -> "grow_volume";
            case ResourceOperation.Shrink shrink -> "shrink_volume";
        };
    }
}
