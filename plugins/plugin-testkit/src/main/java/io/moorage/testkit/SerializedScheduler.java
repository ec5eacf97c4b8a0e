package io.moorage.testkit;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;

/** A scheduler whose messages are all serialized, as they are for a plugin in its own process. */
final class SerializedScheduler {
    private static final RecordCodec<Start> STARTS = RecordCodec.cbor(Start.class);
    private static final RecordCodec<Delivery> DELIVERIES = RecordCodec.cbor(Delivery.class);
    private static final RecordCodec<Batch> BATCHES = RecordCodec.cbor(Batch.class);
    private static final RecordCodec<IoDelivery> IO_DELIVERIES = RecordCodec.cbor(IoDelivery.class);

    private final Scheduler scheduler;

    SerializedScheduler(SchedulerFactory factory, Start start) {
        scheduler = factory.create(asBytes(STARTS, start));
    }

    Batch on(Delivery delivery) {
        return asBytes(BATCHES, scheduler.on(asBytes(DELIVERIES, delivery)));
    }

    Batch onIo(IoDelivery delivery) {
        return asBytes(BATCHES, asBytes(IO_DELIVERIES, delivery).deliverTo(scheduler));
    }

    private static <R extends Record> R asBytes(RecordCodec<R> codec, R message) {
        try {
            return codec.decode(codec.encode(message));
        } catch (CodecException e) {
            throw new AssertionError("Cannot serialize and deserialize: " + message, e);
        }
    }
}
