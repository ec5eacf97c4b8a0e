package io.moorage.engine.turn;

import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.tokens.EndedTokens;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.volumes.RestoredRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Converts a state into registry commands that rebuild it in an empty registry and put it on hold. */
public final class BackupCommands {
    /** As many hashes as fit one command. Further tasks would be reported as newer than the backup. */
    private static final int TASKS_MAX = 400_000;

    private BackupCommands() {}

    /** Returns the commands in order. They are encoded lazily, so that no second copy of the state is needed. */
    public static Stream<byte[]> of(ClusterState state, Instant now, ChangeCodec codec) {
        var tasks = state.agents().stream()
                .flatMap(agent -> agent.tasks().keySet().stream())
                .limit(TASKS_MAX)
                .map(RestoreHold::hash)
                .toList();
        var changes = new ArrayList<>(DecidedImage.changesOf(state.decided()));
        changes.remove(new DurableChange.TokenIssued(IssuedToken.REVOCATIONS_READ));
        changes.replaceAll(change -> change instanceof DurableChange.VolumeSet set
                ? new DurableChange.VolumeSet(RestoredRecords.unconfirmed(set.volume(), now))
                : change);
        // A cluster on hold is still as old as the backup that it came from.
        changes.add(
                state.decided().hold().map(RestoreHold::start).orElse(new DurableChange.RestoreStarted(now, tasks)));
        return encode(changes, codec);
    }

    /** Returns the commands that repeat all revocations that are newer than a backup. */
    public static Stream<byte[]> ending(List<IssuedToken> markers, ChangeCodec codec) {
        var changes = new ArrayList<DurableChange>();
        markers.forEach(marker -> changes.addAll(EndedTokens.changes(marker)));
        changes.add(new DurableChange.TokenIssued(IssuedToken.REVOCATIONS_READ));
        return encode(changes, codec);
    }

    private static Stream<byte[]> encode(List<DurableChange> changes, ChangeCodec codec) {
        return SnapshotChunks.split(changes).stream()
                .flatMap(chunk -> CommandFraming.encodeInParts(chunk, codec).stream())
                .map(part -> CommandFraming.join(List.of(part)));
    }
}
