package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.codec.CodecException;
import io.moorage.codec.VersionedCodec;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a scheduler can receive or return in the master's process arrives unchanged in another process. */
class PluginHostProtocolTest {
    private static final int DRAWS = 5;

    static Stream<Class<?>> records() {
        return Stream.of(
                        SchedulerEvent.class,
                        SchedulerCall.class,
                        IoCall.class,
                        IoEvent.class,
                        ToHost.class,
                        FromHost.class)
                .flatMap(PluginHostProtocolTest::members);
    }

    private static Stream<Class<?>> members(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(PluginHostProtocolTest::members)
                : Stream.of(type);
    }

    @ParameterizedTest
    @MethodSource("records")
    void shouldCarry(Class<?> type) throws CodecException {
        var random = new RandomValues("", "/moorage/v1/workloads/batch");
        for (int draw = 0; draw < DRAWS; draw++) {
            switch (random.next(type)) {
                case SchedulerEvent event -> toHost(new ToHost.Deliver(1, new Delivery(Instant.EPOCH, 2, event)));
                case IoEvent event -> toHost(new ToHost.DeliverIo(1, new IoDelivery(Instant.EPOCH, 2, event)));
                case SchedulerCall call -> returned(call);
                case IoCall call -> returned(new SchedulerCall.Io(call));
                case ToHost message -> toHost(message);
                case Object message -> assertCarried(HostProtocol.FROM_HOST, (FromHost) message);
            }
        }
    }

    private static void toHost(ToHost message) throws CodecException {
        assertCarried(HostProtocol.TO_HOST, message);
    }

    private static void returned(SchedulerCall call) throws CodecException {
        assertCarried(HostProtocol.FROM_HOST, new FromHost.Returned(1, Batch.of(call)));
    }

    private static <T> void assertCarried(VersionedCodec<T> codec, T message) throws CodecException {
        assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
    }
}
