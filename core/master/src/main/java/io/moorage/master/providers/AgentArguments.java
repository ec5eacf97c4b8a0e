package io.moorage.master.providers;

import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.codec.Sha256;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.trust.Certificates;
import io.moorage.trust.JoinToken;
import io.moorage.trust.MasterTrust;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Builds the arguments of a new machine's agent. They depend only on the call and the cluster, so every leader builds the same ones.
 *
 * @param trust empty if the cluster has no secret; agents then need no token
 * @param authenticate whether the masters require authentication, which the agent's port must then require too
 * @param mesh whether the cluster has a mesh
 */
public record AgentArguments(
        HttpConfig http,
        Supplier<List<MasterAddress>> members,
        Optional<MasterTrust> trust,
        BooleanSupplier authenticate,
        boolean mesh) {
    private static final int TOKEN_ID_BYTES = 8;

    List<String> of(String cluster, ProviderCall.CreateMachine call, NodeProvider provider) throws ProviderException {
        var masters = masters(provider.reachesLoopback());
        var arguments = new ArrayList<String>();
        if (trust.isPresent()) {
            var fingerprint = Certificates.fingerprint(trust.get().authority().certificate());
            var token = new JoinToken(tokenId(cluster, call.machineId()), call.joinBy(), 1, fingerprint, masters);
            arguments.addAll(List.of("join", token.text(trust.get().secret())));
        } else {
            arguments.add("--master=" + String.join(",", masters));
            if (authenticate.getAsBoolean()) {
                arguments.add("--authenticate");
            }
        }
        // A host has room for one member of the mesh, so agents on the master's own host stay outside.
        if (mesh && !provider.name().equals("local")) {
            arguments.add("--mesh");
        }
        arguments.add("--resources=" + call.type().resources().toString().replace("; ", ";"));
        // --attributes would read a machine ID such as 12e4 as a number.
        call.attributes().forEach((name, text) -> arguments.add("--text-attribute=" + name + "=" + text));
        call.domain().ifPresent(domain -> arguments.add("--domain=" + domain));
        return arguments;
    }

    /** Returns the commands that install Moorage for an agent with these arguments, or nothing if this master cannot serve it. */
    String installScript(List<String> arguments, ProgramFiles files) {
        return trust.filter(any -> files.isRelease())
                .map(own -> InstallScript.of(
                        arguments.get(1),
                        own.authority().certificate(),
                        http.https().certificate().isPresent(),
                        arguments.contains("--mesh")))
                .orElse("");
    }

    /** Returns the addresses at which a new machine can reach the masters. */
    List<String> masters(boolean reachesLoopback) throws ProviderException {
        var all = members.get();
        boolean wildcard = http.host().equals("0.0.0.0") || http.host().equals("::");
        if (all.size() == 1 && wildcard && isLoopback(all.getFirst())) {
            // A single master knows itself only by its loopback address.
            all = List.of(new MasterAddress(http.hostname(), all.getFirst().port()));
        }
        var usable = all.stream()
                .filter(master -> reachesLoopback || !isLoopback(master))
                .map(MasterAddress::toString)
                .toList();
        if (usable.isEmpty()) {
            throw new ProviderException(
                    ProviderException.Kind.REJECTED,
                    "New machines cannot reach the masters, which have only the loopback addresses %s. Start the masters with --cluster-secret and --http ADDRESS:PORT, or with --hostname if they listen on all addresses."
                            .formatted(all));
        }
        return usable;
    }

    /** Resolves no name, because a master's own name often maps to loopback on its host alone. */
    private static boolean isLoopback(MasterAddress master) {
        return master.host().matches("localhost|127(\\.\\d+){3}|\\[?[0:]+:0*1]?");
    }

    private static String tokenId(String cluster, String machineId) {
        var digest = Sha256.newDigest().digest((cluster + " " + machineId).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, TOKEN_ID_BYTES);
    }
}
