package io.moorage.server.setup;

import io.moorage.api.mesh.MeshRange;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.JoinTokenListing;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.master.settings.Setting;
import io.moorage.master.setup.SetupRoutes;
import io.moorage.protocol.api.SetupApi;
import io.moorage.server.master.MasterVerb;
import io.moorage.server.options.HostAddress;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.HostService;
import io.moorage.server.tokens.OwnerToken;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Plans the first master of a cluster, one that joins, or one that was restored from a backup. */
final class MasterSetup extends ServiceSetup {
    /** The flags that describe a host, which no other master takes over. */
    private static final Set<String> HOST_FLAGS = Set.of("add-self", "dns", "domain", "grid-port", "log-dir");

    private static final String PACKAGED_ADDRESS = "127.0.0.1:5050";

    final Path secretFile;
    final ClusterSecret secret;
    final ClusterStore store;
    final boolean createsCluster;
    /** Exists until the setup of a new cluster has printed the recovery key, so that an interrupted one still counts as new. */
    final Path unfinishedMarker = layout.etc("setup.unfinished");

    private final PinnedCluster self;
    private final boolean usesDefaultStore;

    MasterSetup(SetupOptions options, Invocation invocation, Optional<Invitation> invitation)
            throws IOException, InterruptedException {
        super(HostService.master, options, invocation);
        config.setIfAbsent("data", layout.data(service).toString());
        config.setIfAbsent("cluster-secret", layout.etc("cluster.secret").toString());
        secretFile = Path.of(config.get("cluster-secret").orElseThrow());
        boolean hasData = Files.exists(data().resolve("registry"));
        boolean hasRun = Files.exists(data().resolve("ports.json"));
        secret = chooseSecret(invitation, hasData);
        otherFiles.add(HostFile.text(secretFile, secret.encoded(), HostFile.Access.SECRET));
        if (!hasRun) {
            inherit(read(data().resolve("restored/master.properties")).values());
        }
        if (!hasData && !joins() && (!wasSetUp() || options.noFirewall)) {
            config.set("protect-services", String.valueOf(!options.noFirewall));
        }
        createsCluster = !joins() && ((!hasData && !wasSetUp()) || Files.exists(unfinishedMarker));
        chooseAddress(hasRun);
        options.settingsOf(service).forEach((flag, value) -> {
            if (value.isEmpty() && Setting.find(flag).isPresent()) {
                warnings.add("The cluster keeps its setting '%s'. To restore the default, run 'moor settings unset %s'."
                        .formatted(flag, flag));
            }
        });
        if (options.mesh) {
            config.setIfAbsent("mesh-range", MeshRange.DEFAULT);
        }
        usesDefaultStore =
                config.get("archive").isEmpty() && config.get("backups").isEmpty();
        config.setIfAbsent(
                "archive", config.get("backups").orElse(layout.localStore().toString()));
        config.setIfAbsent("backups", config.get("archive").orElseThrow());
        var http = address("http");
        var host = http.host().equals("0.0.0.0") ? config.get("hostname").orElse(null) : http.host();
        self = PinnedCluster.of(
                List.of((host == null ? hostAddress() : host) + ":" + http.port()), fingerprint(secret));
        if (Stream.of("archive", "backups", "bundles")
                .anyMatch(flag -> config.get(flag).orElse("").startsWith("s3://"))) {
            addPlugin("s3", data().resolve("stores"));
        }
        store = new ClusterStore(this, self.fingerprint());
        store.check(hasRun, joins());
    }

    /** With a directory on each host, uploads and archived logs would be missing after a failover. */
    void requireSharedStore() {
        if (usesDefaultStore
                && (joins() || config.get("masters").isPresent() || Files.exists(data().resolve("ports.json")))) {
            throw rejection(
                    "The cluster has no store yet. If it has several masters, they must share one store.",
                    "Pass --store with a shared directory or s3://BUCKET/PREFIX, the same on every master.");
        }
    }

    private ClusterSecret chooseSecret(Optional<Invitation> invitation, boolean hasData)
            throws IOException, InterruptedException {
        var present = Files.exists(secretFile)
                ? Optional.of(ClusterSecret.read(secretFile))
                : Optional.<ClusterSecret>empty();
        if (hasData && present.isEmpty()) {
            throw rejection(
                    "'%s' holds a cluster, but its secret '%s' is missing.".formatted(data(), secretFile),
                    "Copy the secret there. If the cluster never had one, see 'The cluster secret' in docs/operate/access.md.");
        }
        if (invitation.isEmpty()) {
            return present.orElseGet(ClusterSecret::random);
        }
        var cluster = invitation.get().cluster();
        if (present.isPresent() && !fingerprint(present.get()).equals(cluster.fingerprint())) {
            throw otherCluster(data(), secretFile, layout.config(service));
        }
        if (hasData) {
            return present.orElseThrow();
        }
        var shared = JoinRequests.send(
                cluster,
                ApiRequest.of(SetupApi.SET_UP_MASTER)
                        .with(new SetupApi.MasterJoin(invitation.get().token(), hostKey(invitation.get()))),
                invocation);
        new TreeMap<>(shared.files()).forEach((flag, text) -> {
            if (flag.matches("[a-z-]+") && config.get(flag).isEmpty()) {
                otherFiles.add(HostFile.text(layout.etc("master." + flag), text, HostFile.Access.SECRET));
                config.set(flag, layout.etc("master." + flag).toString());
            }
        });
        inherit(shared.settings());
        for (var flag : SetupRoutes.RENEWED_FILES) {
            config.get(flag).filter(path -> !Files.exists(Path.of(path))).ifPresent(path -> {
                throw rejection(
                        "The masters have --%s, but '%s' does not exist on this host.".formatted(flag, path),
                        "Put this host's file there, or pass --set master.%s=FILE.".formatted(flag));
            });
        }
        config.set("masters", "");
        config.set("quorum", "");
        config.set(
                "join", cluster.masters().stream().map(MasterAddress::authority).collect(Collectors.joining(",")));
        config.set("add-self", "true");
        return ClusterSecret.parse(secretFile, shared.clusterSecret().strip());
    }

    /** A master's token works for one host. This key lets that host repeat its request after a failure or a dry run. */
    private String hostKey(Invitation invitation) throws IOException {
        var file = invocation.moorHome().resolve("join.key");
        var key = Files.exists(file) ? ClusterSecret.read(file) : ClusterSecret.create(file);
        return HexFormat.of().formatHex(key.derive(invitation.token()));
    }

    private void inherit(Map<String, String> settings) {
        new TreeMap<>(settings).forEach((flag, value) -> {
            if (!HOST_FLAGS.contains(flag) && !options.settingsOf(service).containsKey(flag)) {
                config.setIfAbsent(flag, value);
            }
        });
    }

    private void chooseAddress(boolean hasRun) throws IOException {
        config.setIfAbsent("http", PACKAGED_ADDRESS);
        var http = address("http");
        boolean isDefault = !hasRun && !wasSetUp() && http.authority().equals(PACKAGED_ADDRESS);
        if ((isDefault || options.ip.isPresent())
                && !options.settingsOf(service).containsKey("http")) {
            var host = hostAddress();
            if (hasRun && !http.isLocal() && !host.equals(http.host())) {
                throw rejection(
                        "The cluster knows this master as %s.".formatted(http),
                        "Omit --ip. To move a master, remove it with 'moor masters remove' and join again; for a single one, pass --set master.http=HOST:PORT.");
            }
            config.set("http", host + ":" + http.port());
        }
        if (!hasRun && !wasSetUp()) {
            requireFreePort("http");
        }
    }

    private String hostAddress() throws IOException {
        var chosen = options.ip.or(() -> HostAddress.towards(listed("join")));
        var candidates = chosen.isPresent() ? List.of(chosen.get()) : HostAddress.candidates();
        if (candidates.size() != 1) {
            throw rejection(
                    candidates.isEmpty()
                            ? "This host has no IPv4 address."
                            : "This host has several addresses: %s.".formatted(String.join(", ", candidates)),
                    "Pass --ip with the one that the other hosts reach, or --ip 127.0.0.1 for a cluster on this host alone.");
        }
        return candidates.getFirst();
    }

    private static String fingerprint(ClusterSecret secret) {
        return Certificates.fingerprint(Authority.of(secret).certificate());
    }

    private List<MasterAddress> listed(String flag) {
        return config.get(flag)
                .map(list -> MasterAddress.parseAll(list, "master." + flag))
                .orElse(List.of());
    }

    boolean joins() {
        return config.get("join").isPresent();
    }

    /** Returns this master, and the others that its settings name. */
    PinnedCluster cluster() {
        return new PinnedCluster(
                Stream.of(self.masters(), listed("join"), listed("masters"))
                        .flatMap(List::stream)
                        .toList(),
                self.fingerprint());
    }

    boolean hasMesh() {
        return config.get("mesh-range").isPresent();
    }

    /** Returns the command that sets up another host. In a mesh, an ingress needs an agent on its host, and a master gets one as a relay. */
    String joinCommand(HostService other) {
        if (!hasMesh()) {
            return "moor setup %s --join %s".formatted(other, listedToken(other));
        }
        return switch (other) {
            case master -> "moor setup master agent --join %s --mesh".formatted(listedToken(other));
            case agent -> "moor setup agent --join %s --mesh".formatted(listedToken(other));
            case ingress ->
                "moor setup agent ingress --join %s --join %s --mesh"
                        .formatted(listedToken(HostService.agent), listedToken(other));
        };
    }

    private String listedToken(HostService other) {
        var token = invite(other).token();
        if (!(isReady() && JoinTokenListing.add(self, token, invocation))
                && !warnings.contains(JoinTokenListing.UNLISTED)) {
            warnings.add(JoinTokenListing.UNLISTED);
        }
        return token;
    }

    Invitation invite(HostService other) {
        return Invitation.create(other, secret, cluster(), invocation.clock().instant());
    }

    MasterClient asOwner() {
        return self.client(invocation).bearing(OwnerToken.of(secretFile, invocation));
    }

    @Override
    CommandLine command() {
        return new CommandLine(new MasterVerb(invocation));
    }

    @Override
    void join() throws IOException, InterruptedException {
        store.claim();
    }

    @Override
    List<Path> filesOfJoining() {
        return store.markerFile().stream().toList();
    }

    @Override
    boolean isReady() {
        try {
            return isListening(self.masters().getFirst())
                    && asOwner().get("/moorage/v1/ready").ok();
        } catch (FailedException unreachable) {
            return false;
        }
    }
}
