package io.moorage.registry;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Applies a {@link PortAdmission} to every call of Ratis' peer, client and admin services. */
record AdmissionInterceptor(PortAdmission admission) implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var connection = call.getAttributes();
        var refusal = admission.refusal(
                (InetSocketAddress) Objects.requireNonNull(connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
                (InetSocketAddress) Objects.requireNonNull(connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)),
                name -> headers.keys().contains(name.toLowerCase(Locale.ROOT)));
        if (refusal.isEmpty()) {
            return next.startCall(call, headers);
        }
        var message = "Cannot use the registry's port: %s. Run all masters as one user, or give them --cluster-secret."
                .formatted(refusal.get());
        call.close(Status.PERMISSION_DENIED.withDescription(message), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
