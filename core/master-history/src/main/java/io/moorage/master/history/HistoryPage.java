package io.moorage.master.history;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.api.format.TypeName;
import io.moorage.codec.VersionedCodec;
import io.moorage.grid.Attachment;
import java.util.List;

/** Task history in the grid, for a standby that did not follow the turns that produced it. */
public sealed interface HistoryPage extends Attachment {
    VersionedCodec<HistoryPage> CODEC = new VersionedCodec<>("A task history page", 1, HistoryPage.class);

    @Override
    default byte[] encode() {
        return CODEC.encode(this);
    }

    /** The statuses of the tasks of one agent page, except where the state holds a task's only status. */
    @TypeName("Active")
    record Active(int number, List<Statuses> tasks) implements HistoryPage {
        public Active {
            tasks = List.copyOf(tasks);
        }

        @Override
        public String name() {
            return "active/" + number;
        }
    }

    /** The statuses of one task, oldest first. */
    record Statuses(TaskKey task, List<TaskStatus> statuses) {
        public Statuses {
            statuses = List.copyOf(statuses);
        }
    }

    /** The tasks of one framework that have left the state, oldest first. */
    @TypeName("Removed")
    record Removed(FrameworkId frameworkId, List<RecordedTask> completed, List<RecordedTask> unreachable)
            implements HistoryPage {
        public Removed {
            completed = List.copyOf(completed);
            unreachable = List.copyOf(unreachable);
        }

        @Override
        public String name() {
            return "removed/" + frameworkId.value();
        }
    }
}
