package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.engine.command.tasks.InputAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A simulated master's relay of task inputs. A read that gets no response is dropped, and the agent repeats it. */
final class SimInputRelay {
    /** Small, so that every archive takes several reads. */
    private static final int CHUNK_BYTES = 16;

    private record Pending(AgentId requester, long requestId) {}

    private final BiConsumer<AgentId, ToAgent> send;
    private final Map<Long, Pending> pending = new HashMap<>();
    private long requestIds;

    SimInputRelay(BiConsumer<AgentId, ToAgent> send) {
        this.send = send;
    }

    void read(InputAccess access) {
        var request = access.request();
        if (access.availability() != Availability.READ) {
            send.accept(access.requester(), new InputData(request.requestId(), access.availability(), Blob.EMPTY));
            return;
        }
        var input = access.input().orElseThrow();
        pending.put(++requestIds, new Pending(access.requester(), request.requestId()));
        send.accept(
                input.agentId(),
                new ToAgent.ReadFile(
                        requestIds,
                        request.task().frameworkId(),
                        input.taskId(),
                        TaskFiles.ARCHIVE,
                        request.offset(),
                        CHUNK_BYTES,
                        false,
                        Optional.empty()));
    }

    /** Every simulated bundle exists, and its manifest is its digest. */
    void readBundle(ClusterState state, AgentId requester, ToMaster.ReadBundle request) {
        boolean allowed = BundleAccess.allows(state, requester, request.role());
        send.accept(
                requester,
                new InputData(
                        request.requestId(),
                        allowed ? Availability.READ : Availability.RETRY,
                        allowed ? Blob.utf8(request.sha256()) : Blob.EMPTY));
    }

    void received(ToMaster.FileContent content) {
        var read = pending.remove(content.requestId());
        if (read != null) {
            send.accept(read.requester(), InputData.of(read.requestId(), content));
        }
    }
}
