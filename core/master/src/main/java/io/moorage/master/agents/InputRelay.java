package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskKey;
import io.moorage.engine.command.tasks.InputAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import io.moorage.master.transfers.FileRange;
import io.moorage.master.transfers.ResponseBytes;
import io.vertx.core.Future;

/** Relays task outputs between agents, bypassing the engine.  */
record InputRelay(ClusterState state, AgentFiles files) {
    /** Returns a future that always succeeds. */
    Future<InputData> read(AgentId requester, ToMaster.ReadInput request) {
        var access = new InputAccess(state, requester, request);
        var availability = access.availability();
        if (availability != Availability.READ) {
            return Future.succeededFuture(new InputData(request.requestId(), availability, Blob.EMPTY));
        }
        var input = access.input().orElseThrow();
        if (request.download()) {
            var producer = new TaskKey(request.task().frameworkId(), input.taskId());
            return files.stream(
                            input.agentId(),
                            producer,
                            TaskFiles.ARCHIVE,
                            request.offset(),
                            TaskFiles.ARCHIVE_BYTES_MAX,
                            false)
                    .map(range -> range.isStream()
                            ? new InputData(request.requestId(), offer(range))
                            : InputData.of(request.requestId(), range.head()))
                    .otherwise(new InputData(request.requestId(), Availability.RETRY, Blob.EMPTY));
        }
        return files.read(
                        input.agentId(),
                        request.task().frameworkId(),
                        input.taskId(),
                        TaskFiles.ARCHIVE,
                        request.offset(),
                        LinkProtocol.FILE_CHUNK_BYTES_MAX)
                .map(content -> InputData.of(request.requestId(), content))
                .otherwise(new InputData(request.requestId(), Availability.RETRY, Blob.EMPTY));
    }

    private InputData.Download offer(FileRange range) {
        var ticket = files.tickets()
                .issue(request -> ResponseBytes.send(request, range.length(), range.bytes(), () -> {}), range::close);
        return new InputData.Download(LinkProtocol.TRANSFER_PATH + "?ticket=" + ticket, "");
    }
}
