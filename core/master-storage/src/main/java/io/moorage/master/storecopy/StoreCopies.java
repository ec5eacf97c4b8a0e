package io.moorage.master.storecopy;

import io.moorage.api.Role;
import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import io.moorage.master.agents.AgentLinks;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.DefaultStore;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.Grants;
import io.moorage.master.stores.GuardedStore;
import io.moorage.master.stores.PeerStore;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Has a second host keep a copy of a main store that is on a master's own disk. Masters that reach the default store through
 * another master each keep one. Otherwise the leader asks an agent. Thread-safe.
 */
public final class StoreCopies implements AutoCloseable {
    static final Grant OF_MASTER = Grant.toRead("copy on a master", Role.DEFAULT);
    static final Grant OF_AGENT = Grant.toRead("copy on an agent", Role.DEFAULT);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    final CopyHolders holders = new CopyHolders(InstantSource.system());
    final GuardedStore store;
    final Grants grants;

    private final MasterContext master;
    private final AgentLinks links;
    private final Optional<StoreCopy> ownCopy;
    private final PeriodicWork worker;
    private volatile boolean local;

    /** {@code data} is this master's directory, if the masters have a common secret, without which they cannot read their copies. */
    public StoreCopies(MasterContext master, AgentLinks links, GuardedStore store, Grants grants, Optional<Path> data) {
        this.master = master;
        this.links = links;
        this.store = store;
        this.grants = grants;
        ownCopy = data.map(directory ->
                new StoreCopy(directory, () -> master.peers().self().toString()));
        local = store.scheme().equals("file");
        worker = new PeriodicWork("copy the store", INTERVAL, this::check);
    }

    public boolean isLocal() {
        return local;
    }

    public Optional<StoreApi.StoreCopyStatus> copy() {
        return holders.complete();
    }

    public Optional<String> problem() {
        return holders.problem();
    }

    /** Call it when the cluster has accepted another store. */
    public void reset() {
        holders.reset();
    }

    /** Returns the store's directory, if it is on this host. Blocks. */
    Optional<Path> directory(StoreRecord record) {
        return store.site() instanceof DefaultStore site
                ? site.directoryOf(record)
                : StoreLocations.directory(store.site().location()).filter(record::isIn);
    }

    private void check() throws IOException {
        local = StoreLocations.isLocal(store.site().location());
        var record = store.record();
        if (record.isEmpty() || !local) {
            return;
        }
        if (directory(record.get()).isPresent()) {
            askAgent();
        } else if (ownCopy.isPresent() && store.site().find(record.get()).orElse(null) instanceof PeerStore peer) {
            ownCopy.get()
                    .updateIfDue(new PeerCopySource(peer.client(), peer.master(), grants))
                    .ifPresent(result ->
                            holders.reported(true, master.peers().self().toString(), result));
        }
    }

    private void askAgent() throws IOException {
        var published = master.loop().published();
        if (!published.knowsAllTasks()) {
            return;
        }
        var own = new HashSet<InetAddress>();
        NetworkInterface.networkInterfaces()
                .forEach(device -> device.inetAddresses().forEach(own::add));
        var decided = published.state().decided();
        // The oldest agent that is here to stay, so that each leader chooses the same one.
        var candidates = links.hostsWith(Capabilities.STORE_COPY).entrySet().stream()
                .filter(link -> isElsewhere(link.getValue(), own))
                .flatMap(link -> decided.agent(link.getKey()).stream())
                .sorted(Comparator.comparing((AdmittedAgent agent) ->
                                agent.machine().isPresent() || agent.drain().isPresent())
                        .thenComparingInt(AdmittedAgent::slot))
                .map(AdmittedAgent::id)
                .toList();
        boolean mastersCopy = ownCopy.isPresent()
                && store.site() instanceof DefaultStore
                && master.peers().others().stream().anyMatch(other -> isElsewhere(other.host(), own));
        holders.choose(
                        candidates,
                        id -> decided.agent(id).filter(agent -> !agent.gone()).isPresent(),
                        mastersCopy)
                .filter(candidates::contains)
                .ifPresent(agent -> links.sendIfConnected(
                        agent, new ToAgent.CopyStore(grants.issue(OF_AGENT).grant())));
    }

    private static boolean isElsewhere(String host, Set<InetAddress> own) {
        try {
            var address = InetAddress.getByName(host);
            return !address.isLoopbackAddress() && !own.contains(address);
        } catch (UnknownHostException unresolved) {
            return false;
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
