package io.moorage.master.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.IdPrefix;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the launch policy. Rejects misspelled keys, which would silently disable a rule. */
public final class LaunchPolicyReader {
    /** The addresses that proxies have added. They have their own key, so that an operator's list does not replace them. */
    public static final String PROXIES = "proxy_addresses";

    private static final int PREFIXES_MAX = 500;
    private static final int PREFIX_LENGTH_MAX = 63;
    private static final Pattern PREFIX = Pattern.compile("/?[a-z0-9]+([-./][a-z0-9]+)*");

    private final SourceMap source = new SourceMap();

    private LaunchPolicyReader() {}

    public static LaunchPolicy read(String json) {
        var reader = new LaunchPolicyReader();
        if (UserJson.parseOne(json, reader.source) instanceof ObjectNode file) {
            return reader.policy(file);
        }
        throw new InvalidTextException(1, "the launch policy must be a JSON object");
    }

    private LaunchPolicy policy(JsonNode file) {
        requireKnown(
                file,
                Stream.of(
                        "roles",
                        "default",
                        "enforce_stored",
                        "id_prefixes",
                        "notify",
                        "protect_services",
                        PROXIES,
                        ImageUser.RULE));
        var entries = field(file, "roles", JsonNode::isObject, "an object");
        var roles = new HashMap<Role, LaunchRules>();
        entries.fieldNames().forEachRemaining(name -> roles.put(role(entries, name), rules(entries, name)));
        return new LaunchPolicy(
                roles,
                file.has("default") ? Optional.of(rules(file, "default")) : Optional.empty(),
                flag(file, "enforce_stored", false),
                prefixes(field(file, "id_prefixes", JsonNode::isObject, "an object that maps roles to lists of names")),
                notifyUrls(field(file, "notify", JsonNode::isObject, "an object that maps roles to lists of URLs")),
                protects(file) ? Optional.of(protection(file)) : Optional.empty(),
                imageUsers(file));
    }

    private static boolean protects(JsonNode file) {
        return file.has("protect_services") && !file.get("protect_services").equals(BooleanNode.FALSE);
    }

    private List<Role> imageUsers(JsonNode file) {
        var names = values(file, ImageUser.RULE);
        if (!names.isEmpty() && !protects(file)) {
            throw new InvalidTextException(
                    source.line(file, ImageUser.RULE),
                    "'image_users' needs 'protect_services', because such containers start only behind the firewall");
        }
        try {
            return names.stream().map(Role::new).toList();
        } catch (IllegalArgumentException e) {
            throw new InvalidTextException(
                    source.line(file, ImageUser.RULE), "'image_users' must be a list of role names");
        }
    }

    private ServiceProtection protection(JsonNode file) {
        var entry = field(file, "protect_services", JsonNode::isObject, "an object, which may be empty, or false");
        requireKnown(
                entry, Stream.of("ingress_roles", "ingress_addresses", "monitoring_roles", "monitoring_addresses"));
        int line = source.line(file, "protect_services");
        var roles = values(entry, "ingress_roles");
        var addresses = Stream.concat(values(entry, "ingress_addresses").stream(), values(file, PROXIES).stream())
                .distinct()
                .toList();
        var monitoringRoles = values(entry, "monitoring_roles");
        var monitoringAddresses = values(entry, "monitoring_addresses");
        try {
            return new ServiceProtection(
                    roles.stream().map(Role::new).toList(),
                    addresses,
                    monitoringRoles.stream().map(Role::new).toList(),
                    monitoringAddresses);
        } catch (IllegalArgumentException e) {
            throw new InvalidTextException(line, String.valueOf(e.getMessage()));
        }
    }

    private Map<Role, List<String>> notifyUrls(JsonNode entries) {
        var urls = new HashMap<Role, List<String>>();
        entries.fieldNames().forEachRemaining(name -> {
            var list = field(
                    entries,
                    name,
                    node -> node.isArray()
                            && node.valueStream()
                                    .allMatch(url ->
                                            UrlPattern.parse(url.asText()).isPresent()),
                    "a list of URLs in the form http[s]://HOST[:PORT][/PATH]");
            urls.put(
                    role(entries, name),
                    list.valueStream().map(JsonNode::asText).toList());
        });
        return urls;
    }

    private Role role(JsonNode parent, String name) {
        try {
            return new Role(name);
        } catch (IllegalArgumentException e) {
            throw new InvalidTextException(source.line(parent, name), "'%s' is not a valid role name".formatted(name));
        }
    }

    private List<IdPrefix> prefixes(JsonNode entries) {
        var prefixes = new ArrayList<IdPrefix>();
        entries.fieldNames().forEachRemaining(role -> {
            int line = source.line(entries, role);
            for (var name : values(entries, role)) {
                if (name.length() > PREFIX_LENGTH_MAX || !PREFIX.matcher(name).matches()) {
                    throw new InvalidTextException(
                            line,
                            "'%.80s' must be a name or path of at most %d lower-case letters, digits and inner dashes or dots, such as 'red' or '/shop/red'"
                                    .formatted(name, PREFIX_LENGTH_MAX));
                }
                if (prefixes.size() == PREFIXES_MAX) {
                    throw new InvalidTextException(line, "too many ID prefixes (limit %d)".formatted(PREFIXES_MAX));
                }
                var added = new IdPrefix(name.startsWith("/") ? name : "/" + name, role(entries, role));
                prefixes.forEach(other -> requireSeparate(added, other, line));
                prefixes.add(added);
            }
        });
        return prefixes;
    }

    private static void requireSeparate(IdPrefix added, IdPrefix other, int line) {
        if (added.conflictsWith(other) || other.conflictsWith(added)) {
            throw new InvalidTextException(
                    line,
                    "prefix '%s' of role '%s' overlaps prefix '%s' of role '%s' in IDs or DNS names"
                            .formatted(
                                    added.path(),
                                    added.role().value(),
                                    other.path(),
                                    other.role().value()));
        }
    }

    private LaunchRules rules(JsonNode parent, String name) {
        var entry = field(parent, name, JsonNode::isObject, "an object");
        if (flag(entry, "unrestricted", false)) {
            requireKnown(entry, Stream.of("unrestricted"));
            return LaunchRules.UNRESTRICTED;
        }
        requireKnown(
                entry,
                Stream.concat(
                        Stream.of("default_user", "privileged", "exec", "unrestricted"),
                        LaunchRules.LISTS.keySet().stream()));
        var user = field(
                entry,
                "default_user",
                node -> node.isTextual() && node.asText().matches("\\w[\\w.:@$-]{0,63}"),
                "a user name");
        var lists = LaunchRules.LISTS.keySet().stream()
                .filter(entry::has)
                .collect(Collectors.toMap(rule -> rule, rule -> values(entry, rule)));
        return new LaunchRules(
                Optional.ofNullable(user.textValue()),
                flag(entry, "privileged", false),
                flag(entry, "exec", true),
                lists);
    }

    /** The valid values of a list, and their description. */
    private record Form(Predicate<String> valid, String expected) {
        static Form of(String rule) {
            return switch (rule) {
                case "host_paths", "read_only_host_paths", "file_uris" ->
                    new Form(value -> value.matches("/.*"), "absolute paths");
                case "hadoop_uris" ->
                    new Form(
                            value -> value.matches("(?!(file|https?|ftps?):)[a-z][a-z0-9+.-]*://[^*]*"),
                            "directories such as hdfs://HOST/apps");
                case HostGrants.LOCAL_URLS ->
                    new Form(
                            value -> UrlPattern.parse(value)
                                    .filter(url ->
                                            url.namesAddress() || url.host().equals("localhost"))
                                    .isPresent(),
                            "URLs with an IP address or localhost, such as http://localhost:8081/files");
                case HostGrants.LINK_LOCAL ->
                    new Form(HostGrants::isLinkLocalAddress, "link-local addresses such as 169.254.20.10 or fe80::1");
                case HostGrants.REGISTRY_LOGINS ->
                    new Form(
                            value -> value.matches("(localhost|[a-z0-9-]+[.:][a-z0-9.:-]+)(/[a-z0-9._/-]*)?"),
                            "image prefixes that start with a registry, such as docker.io/acme");
                default -> new Form(value -> value.matches(".+"), "names");
            };
        }
    }

    private List<String> values(JsonNode entry, String rule) {
        var form = Form.of(rule);
        Predicate<JsonNode> valid = value ->
                value.isTextual() && (value.asText().equals("*") || form.valid().test(value.asText()));
        return field(
                        entry,
                        rule,
                        node -> node.isArray() && node.valueStream().allMatch(valid),
                        "a list of " + form.expected())
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private boolean flag(JsonNode parent, String key, boolean absent) {
        return field(parent, key, JsonNode::isBoolean, "true or false").asBoolean(absent);
    }

    private JsonNode field(JsonNode parent, String key, Predicate<JsonNode> valid, String expected) {
        if (parent.has(key) && !valid.test(parent.get(key))) {
            throw new InvalidTextException(source.line(parent, key), "'%s' must be %s".formatted(key, expected));
        }
        return parent.path(key);
    }

    private void requireKnown(JsonNode object, Stream<String> keys) {
        var known = keys.sorted().toList();
        object.fieldNames().forEachRemaining(key -> {
            if (!known.contains(key)) {
                throw new InvalidTextException(
                        source.line(object, key), "unknown key '%s'; expected one of %s".formatted(key, known));
            }
        });
    }
}
