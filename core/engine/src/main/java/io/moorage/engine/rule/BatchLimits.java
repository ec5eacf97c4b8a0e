package io.moorage.engine.rule;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.Optional;

/** The limits of one batch of a plugin, which becomes one command of the registry. The test kit applies them too. */
public final class BatchLimits {
    public static final int CALLS_MAX = 10_000;
    public static final int PUT_BYTES_MAX = 3 * 1024 * 1024;
    /** A kill or a put costs this much besides its own text. */
    private static final int CALL_BYTES = 256;

    private BatchLimits() {}

    /** Why a batch is refused as a whole; empty if it is not. */
    public static Optional<String> problem(Batch batch) {
        int calls = batch.calls().size();
        if (calls > CALLS_MAX) {
            return Optional.of("The plugin's batch has %d calls (limit %d).".formatted(calls, CALLS_MAX));
        }
        if (batch.ioBytes() > IoCall.BATCH_BYTES_MAX) {
            return Optional.of("The plugin's batch sends about %d bytes (limit %d)."
                    .formatted(batch.ioBytes(), IoCall.BATCH_BYTES_MAX));
        }
        long bytes = bytes(batch);
        return bytes <= PUT_BYTES_MAX
                ? Optional.empty()
                : Optional.of("The plugin's batch writes about %d bytes (limit %d).".formatted(bytes, PUT_BYTES_MAX));
    }

    /** Returns what a batch counts towards {@link #PUT_BYTES_MAX}. */
    public static long bytes(Batch batch) {
        long bytes = 0;
        for (var call : batch.calls()) {
            bytes += switch (call) {
                case SchedulerCall.Put put ->
                    put.value().length() + 3L * put.key().length() + CALL_BYTES;
                case SchedulerCall.Delete delete -> 3L * delete.key().length() + CALL_BYTES;
                case SchedulerCall.Kill kill -> CALL_BYTES;
                case SchedulerCall.Accept accept -> 0;
                case SchedulerCall.Decline decline -> 0;
                case SchedulerCall.RequireOffers require -> 0;
                case SchedulerCall.AcceptInverseOffers accept -> 0;
                case SchedulerCall.DeclineInverseOffers decline -> 0;
                case SchedulerCall.Suppress suppress -> 0;
                case SchedulerCall.Revive revive -> 0;
                case SchedulerCall.UpdateFramework update ->
                    update.info().toString().length() + CALL_BYTES;
                case SchedulerCall.Acknowledge acknowledge -> 0;
                case SchedulerCall.AcknowledgeOperationStatus acknowledge -> CALL_BYTES;
                case SchedulerCall.ReconcileOperations reconcile -> 0;
                case SchedulerCall.Reconcile reconcile -> 0;
                case SchedulerCall.ShutdownExecutor shutdown -> 0;
                case SchedulerCall.MessageExecutor message -> 0;
                case SchedulerCall.SetTimer setTimer -> 0;
                case SchedulerCall.CancelTimer cancelTimer -> 0;
                case SchedulerCall.Io io -> 0;
                case SchedulerCall.ReportDemand demand -> 0;
                case SchedulerCall.SurveyCapacity survey -> 0;
                case SchedulerCall.RetireAgent retire -> 0;
                case SchedulerCall.ReportSupply supply -> 0;
                case SchedulerCall.ReportEveryAgent everyAgent -> 0;
                case SchedulerCall.KeepAgents keep -> 0;
                case SchedulerCall.ClaimVolumes claims -> 0;
                case SchedulerCall.AdoptVolume adopt -> 0;
                case SchedulerCall.PublishAddresses addresses -> 0;
                case SchedulerCall.PublishRoutes routes -> 0;
                case SchedulerCall.ReportRoutes report -> 0;
                case SchedulerCall.ReportElastic elastic -> 0;
                case SchedulerCall.DeclareStored stored ->
                    3L * stored.access().toString().length() + CALL_BYTES;
                case SchedulerCall.Respond respond -> 0;
            };
        }
        return bytes;
    }
}
