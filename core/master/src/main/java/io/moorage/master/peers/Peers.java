package io.moorage.master.peers;

import io.moorage.api.ClusterId;
import io.moorage.endpoints.LocalOwner;
import io.moorage.registry.GroupView;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryConfig.Member;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerRequest;
import java.security.cert.CertificateException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The current masters of the cluster. Thread-safe; no method blocks. */
public final class Peers {

    /** The registry name of a single master, whose registry does not listen. */
    public static final String SINGLE = RegistryConfig.SINGLE;

    private final Supplier<Optional<GroupView>> group;
    private final Supplier<MasterAddress> configured;
    private final Optional<MasterTrust> trust;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private Optional<GroupView> announced = Optional.empty();

    /** Creates the list from the registry's view, which is empty until the registry has started. */
    public Peers(Supplier<Optional<GroupView>> group, Supplier<MasterAddress> configured, Optional<MasterTrust> trust) {
        this.group = group;
        this.configured = configured;
        this.trust = trust;
    }

    /** This master's address. A single master's can change once, when the first master is added. */
    public MasterAddress self() {
        return group.get().map(view -> address(view.self())).orElseGet(configured);
    }

    /** All masters, sorted. Only this one while it is starting or waiting to be added. */
    public List<MasterAddress> members() {
        return joined().map(view -> view.members().stream()
                        .map(this::address)
                        .sorted(Comparator.comparing(MasterAddress::toString))
                        .toList())
                .orElseGet(() -> List.of(self()));
    }

    /** The members as {@code HOST:PORT}, this master first. */
    public List<String> addresses() {
        return Stream.concat(Stream.of(self()), others().stream())
                .map(MasterAddress::toString)
                .toList();
    }

    public List<MasterAddress> others() {
        var self = self();
        return members().stream().filter(member -> !member.equals(self)).toList();
    }

    /** The elected leader, which may be this master. */
    public Optional<MasterAddress> leader() {
        return joined().flatMap(GroupView::leader).map(this::address);
    }

    public Optional<MasterAddress> otherLeader() {
        return leader().filter(leader -> !leader.equals(self()));
    }

    public long term() {
        return group.get().map(GroupView::term).orElse(0L);
    }

    public Optional<ClusterId> clusterId() {
        return group.get().map(GroupView::clusterId);
    }

    /** Whether the registry has started and counts this master as a member. */
    public boolean isMember() {
        return joined().isPresent();
    }

    /** Registers an observer of the members, the leader and the term. It runs on any thread and must not block. */
    public void onChange(Runnable observer) {
        observers.add(observer);
    }

    /** Notifies the observers if anything has changed. */
    public synchronized void refresh() {
        var current = group.get();
        if (!current.equals(announced)) {
            announced = current;
            observers.forEach(Runnable::run);
        }
    }

    public HttpClientOptions clientOptions() {
        return MasterClientOptions.of(trust);
    }

    /** Whether the request has a master's certificate. True for every request if the cluster has no secret. */
    public boolean isMaster(HttpServerRequest request) {
        try {
            if (trust.isEmpty()) {
                return LocalOwner.sent(request);
            }
            trust.get().trusting(PeerRole.MASTER).verify(request.sslSession());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private Optional<GroupView> joined() {
        return group.get().filter(view -> view.members().contains(view.self()));
    }

    private MasterAddress address(Member member) {
        return member.name().equals(SINGLE) ? configured.get() : MasterAddress.of(member);
    }
}
