package io.moorage.registry;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides who may call the Raft port, in addition to {@link RegistryTls}. Must not block. */
@FunctionalInterface
public interface PortAdmission {
    PortAdmission EVERYBODY = (client, server, hasHeader) -> Optional.empty();

    /** Returns why a call is rejected, as a clause; empty if it is admitted. */
    Optional<String> refusal(InetSocketAddress client, InetSocketAddress server, Predicate<String> hasHeader);
}
