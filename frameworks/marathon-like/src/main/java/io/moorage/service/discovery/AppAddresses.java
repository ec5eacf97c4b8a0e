package io.moorage.service.discovery;

import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.launch.TaskEnvironment;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.EntryPort;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.workload.child.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Describes an app or pod as the service that is published for it. */
final class AppAddresses {
    private static final Pattern VIP_LABEL = Pattern.compile("(?i)VIP_?\\d*");
    private static final Pattern VIP = Pattern.compile(".*:(\\d{1,5})");
    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}");

    private AppAddresses() {}

    /**
     * Describes an app.
     *
     * @param home the masters' region, if they have one
     * @param routed whether a route of another kind leads to an address
     */
    static ServiceAddresses of(ServiceState state, App app, Optional<String> home, Predicate<Address> routed) {
        var definition = app.definition();
        var all = definition.networking().ports();
        var tcp = IntStream.range(0, all.size())
                .filter(index -> all.get(index).protocol().contains("tcp"))
                .boxed()
                .toList();
        var owners = stablePorts(all, tcp);
        var instances = tcp.isEmpty() && !EntryPort.isNeeded(definition)
                ? List.<InstanceAddress>of()
                : InstanceAddress.of(state, app, Instance::serves);
        boolean otherPorts =
                EntryPort.hasOtherPorts(definition) && instances.stream().allMatch(AppAddresses::servesOtherPorts);
        var ports = new ArrayList<ServiceAddresses.Port>();
        for (int index : tcp) {
            var port = all.get(index);
            var addresses = instances.stream()
                    .flatMap(instance -> instance.serving(port, index).stream())
                    .filter(endpoint -> Address.isValidHost(endpoint.host()) && isPort(endpoint.number()))
                    .map(endpoint -> new Address(endpoint.host(), endpoint.number()))
                    .sorted(Address.ORDER)
                    .distinct()
                    .limit(ServiceAddresses.ADDRESSES_MAX / tcp.size())
                    .toList();
            boolean published =
                    isPublished(definition, index) || addresses.stream().anyMatch(routed);
            ports.add(new ServiceAddresses.Port(
                    port.name().filter(ServiceAddresses.Port::isValidName).orElse(""),
                    owners.entrySet().stream()
                            .filter(owner -> owner.getValue() == index)
                            .map(Map.Entry::getKey)
                            .sorted()
                            .limit(ServiceAddresses.STABLE_PORTS_MAX)
                            .toList(),
                    addresses,
                    published ? TaskEnvironment.hostPortNames(definition, index) : List.of(),
                    otherPorts && index == tcp.getFirst(),
                    Optional.empty(),
                    Map.of()));
        }
        if (EntryPort.isNeeded(definition)) {
            var entries = instances.stream()
                    .filter(AppAddresses::servesOtherPorts)
                    .flatMap(instance -> of(instance).stream().limit(1))
                    .sorted(Address.ORDER)
                    .distinct()
                    .limit(ServiceAddresses.ADDRESSES_MAX)
                    .toList();
            ports.add(new ServiceAddresses.Port("", List.of(), entries, List.of(), true, Optional.empty(), Map.of()));
        }
        // A service that a user has scaled to zero does not wake.
        definition.requestScale().filter(any -> definition.instances() > 0).ifPresent(scale -> {
            var queue = new ConnectionQueue(scale.waitSeconds(), scale.queue());
            ports.replaceAll(port -> port.withQueue(queue));
        });
        if (home.isPresent() && definition.options().preferRegion()) {
            var hosts = hostsByRegion(instances, home.get());
            ports.replaceAll(port -> port.preferringRegions(hosts));
        }
        return new ServiceAddresses(
                app.id().value(),
                definition.roles().role(),
                definition.options().visibleTo(),
                ports,
                application(definition));
    }

    /** A source without an owner becomes the application of that name when it is run again. */
    private static Optional<String> application(AppDefinition app) {
        return app.spec()
                .options()
                .source()
                .map(source -> Owner.ofSource(source).map(Owner::id).orElse(source))
                .filter(id -> id.length() <= ServiceAddresses.NAME_LENGTH_MAX);
    }

    /** An agent without a fault domain is in the masters' region, as an instance's host and as a caller. */
    private static Map<String, List<String>> hostsByRegion(List<InstanceAddress> instances, String home) {
        var hosts = new HashMap<String, List<String>>();
        for (var instance : instances) {
            var own = hosts.computeIfAbsent(
                    instance.instance().place().region().orElse(home), region -> new ArrayList<>());
            of(instance).forEach(address -> own.add(address.host()));
        }
        hosts.replaceAll((region, own) -> own.stream().distinct().sorted().toList());
        Optional.ofNullable(hosts.get(home)).ifPresent(own -> hosts.put("", own));
        return hosts;
    }

    private static boolean servesOtherPorts(InstanceAddress instance) {
        return isConfined(instance.launched())
                || (isLoopback(instance.instance().place().ip()) && EntryPort.hasOtherPorts(instance.launched()));
    }

    static boolean isLoopback(String ip) {
        return LOOPBACK.matcher(ip).matches();
    }

    /** Returns whether the firewall knows the app's instances by their network. */
    static boolean isConfined(AppDefinition app) {
        return app.spec().user().flatMap(ImageUser::parse).isPresent();
    }

    /** Returns whether the user has asked for ingresses to serve a port. */
    static boolean isPublished(AppDefinition app, int index) {
        var port = app.networking().ports().get(index);
        var exposure = port.exposure();
        return port.isServed()
                && (!exposure.routes().isEmpty()
                        || exposure.proxy().traefik() == Exposure.Traefik.ALWAYS
                        || app.networking().traefikPort(index) != 0);
    }

    /** Returns the addresses that can have been published for an instance. */
    static List<Address> of(InstanceAddress instance) {
        var place = instance.instance().place();
        var entry = EntryPort.find(instance.launched(), place.ports());
        if (entry.isPresent() && Address.isValidHost(place.ip()) && isPort(entry.get())) {
            return List.of(new Address(place.ip(), entry.get()));
        }
        return instance.endpoints().stream()
                .filter(endpoint -> endpoint.port().protocol().contains("tcp")
                        && Address.isValidHost(endpoint.host())
                        && isPort(endpoint.number()))
                .map(endpoint -> new Address(endpoint.host(), endpoint.number()))
                .limit(ServiceAddresses.PORTS_MAX)
                .toList();
    }

    /** Returns the index of the port that each number leads to. A label wins over a container port, and that over a service port. */
    private static Map<Integer, Integer> stablePorts(List<Networking.Port> ports, List<Integer> indices) {
        var owners = new HashMap<Integer, Integer>();
        indices.forEach(index -> owners.putIfAbsent(ports.get(index).exposure().number(), index));
        indices.forEach(index -> ports.get(index).labels().entrySet().stream()
                .filter(label -> VIP_LABEL.matcher(label.getKey()).matches())
                .map(label -> VIP.matcher(label.getValue()))
                .filter(Matcher::matches)
                .forEach(vip -> owners.putIfAbsent(Integer.valueOf(vip.group(1)), index)));
        indices.forEach(index -> owners.putIfAbsent(ports.get(index).containerPort(), index));
        indices.forEach(index -> owners.putIfAbsent(ports.get(index).servicePort(), index));
        owners.keySet().removeIf(number -> !isPort(number));
        return owners;
    }

    private static boolean isPort(int number) {
        return number > 0 && number <= AppLimits.PORT_MAX;
    }
}
