package io.moorage.master.events;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.notice.Subject;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences for the turns of one stream. Confined to the stream's event loop. */
final class TurnNotices {
    static final int STATUSES_MAX = 10_000;

    private final Supplier<ChangeText> wording;
    private final boolean withBookkeeping;

    /** The latest status of each task. An agent repeats a status until the framework acknowledges it. */
    private final SequencedMap<TaskKey, TaskStatus> statuses = new LinkedHashMap<>();

    TurnNotices(Supplier<ChangeText> wording, boolean withBookkeeping) {
        this.wording = wording;
        this.withBookkeeping = withBookkeeping;
    }

    List<Notice> of(List<Change> changes) {
        var words = wording.get();
        return changes.stream().flatMap(change -> of(change, words).stream()).toList();
    }

    private List<Notice> of(Change change, ChangeText words) {
        var notices = isRepeatedStatus(change) ? List.<Notice>of() : words.describe(change);
        return notices.isEmpty() && (withBookkeeping || isNoteworthy(change))
                ? List.of(summary(change, words))
                : notices;
    }

    private boolean isRepeatedStatus(Change change) {
        if (change instanceof LiveChange.TaskForgotten forgotten) {
            statuses.remove(forgotten.task());
        }
        if (statuses.size() > STATUSES_MAX) {
            statuses.pollFirstEntry();
        }
        return change instanceof LiveChange.TaskUpdated update
                && update.status()
                        .filter(status -> status.equals(statuses.putLast(update.task(), status)))
                        .isPresent();
    }

    /** These are not bookkeeping, but too frequent or too private for the list of recent changes. */
    private static boolean isNoteworthy(Change change) {
        return change instanceof LiveChange.FrameworkUpdated
                || change instanceof DurableChange.OperationFinished
                || change instanceof DurableChange.PluginExempted
                || change instanceof DurableChange.RestoreStarted
                || change instanceof DurableChange.RestoreDifferenceFound;
    }

    /** Returns a sentence such as "Filter set: framework 'marathon', agent 'host1', role '*'." */
    private static Notice summary(Change change, ChangeText words) {
        var type = change.getClass().getSimpleName();
        var title =
                type.charAt(0) + type.substring(1).replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
        var details = Stream.concat(
                        Stream.of(change.getClass().getRecordComponents())
                                .flatMap(component -> details(value(change, component), words)),
                        change instanceof DurableChange.RestoreDifferenceFound found
                                ? detail("detail", found.description())
                                : Stream.empty())
                .collect(Collectors.joining(", "));
        return new Notice(Subject.CLUSTER, false, title + (details.isEmpty() ? "" : ": " + details) + ".");
    }

    /** Only IDs are shown, because other values may be private. */
    private static Stream<String> details(Object value, ChangeText words) {
        return switch (value) {
            case Optional<?> optional -> optional.stream().flatMap(present -> details(present, words));
            case TaskKey task ->
                Stream.concat(detail("task", task.taskId().value()), details(task.frameworkId(), words));
            case TaskState state -> detail("state", state.name());
            case OfferId offer -> detail("offer", offer.value());
            case FrameworkId id -> detail("framework", words.frameworkName().apply(id));
            case AgentId id -> detail("agent", words.hostname().apply(id));
            case PluginId plugin -> detail("plugin", plugin.value());
            case Role role -> detail("role", role.value());
            default -> Stream.empty();
        };
    }

    private static Stream<String> detail(String label, String value) {
        return Stream.of("%s '%s'".formatted(label, value));
    }

    private static Object value(Change change, RecordComponent component) {
        try {
            return Optional.ofNullable(component.getAccessor().invoke(change));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot read '%s'.".formatted(component), e);
        }
    }
}
