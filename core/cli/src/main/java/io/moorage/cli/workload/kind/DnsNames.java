package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.protocol.dns.DnsLabels;
import io.moorage.protocol.dns.ServiceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The DNS names of one workload, and its conflicts with others. */
public final class DnsNames {
    private static final int WARNINGS_MAX = 5;

    private final String id;
    private final List<String> ids;
    private final ServiceNames names;

    /** Reads the field {@code dns} of a kind's response. A workload that does not exist yet will be the newest. */
    public DnsNames(JsonNode similar) {
        id = similar.path("id").asText();
        var createdAt = new TreeMap<>(Map.of(id, Long.MAX_VALUE));
        similar.path("createdAt").forEachEntry((app, millis) -> createdAt.put(app, millis.asLong()));
        ids = List.copyOf(createdAt.keySet());
        names = new ServiceNames(createdAt);
    }

    /** Returns the warnings in a kind's response, followed by those on DNS names. */
    public static List<String> warningsIn(JsonNode response) {
        var all = new ArrayList<>(Json.texts(response.path("warnings")));
        response.optional("dns").ifPresent(dns -> all.addAll(new DnsNames(dns).warnings()));
        return all;
    }

    public Optional<String> name() {
        return name(id).map(DnsNames::absolute);
    }

    /** Returns the SRV name if it had to be shortened, so that a user could not derive it. */
    public Optional<String> shortenedSrvName() {
        return name(id).filter(name -> !DnsLabels.underscored(name).equals("_" + name))
                .map(DnsLabels::underscored)
                .filter(srv -> names.owns(id, srv))
                .map(DnsNames::absolute);
    }

    /** Returns a warning for each app that loses a name to this one, and if this one loses a name. */
    List<String> warnings() {
        return ids.stream()
                .flatMap(loser -> lostName(loser).flatMap(name -> warning(loser, name)).stream())
                .limit(WARNINGS_MAX)
                .toList();
    }

    private Optional<String> lostName(String app) {
        return ServiceNames.wanted(app).stream()
                .map(name -> names.owns(app, name) ? DnsLabels.underscored(name) : name)
                .filter(name -> !names.owns(app, name))
                .findFirst();
    }

    private Optional<String> warning(String loser, String name) {
        var remedy = name(loser)
                .filter(other -> names.owns(loser, DnsLabels.underscored(other)))
                .map(other -> "Use '%s' for '%s', or rename one of them.".formatted(absolute(other), loser))
                .orElse("Rename one of them.");
        return names.owner(name)
                .filter(owner -> owner.equals(id) || loser.equals(id))
                .map(owner -> "'%s' and '%s' have the same DNS name, '%s'. It resolves only to '%s'. %s"
                        .formatted(owner, loser, absolute(name), owner, remedy));
    }

    private Optional<String> name(String app) {
        return ServiceNames.wanted(app).stream()
                .filter(name -> names.owns(app, name))
                .findFirst();
    }

    private static String absolute(String name) {
        return name + (name.startsWith("_") ? "._tcp" : "") + ".marathon.mesos";
    }
}
