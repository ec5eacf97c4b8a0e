package io.moorage.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The definition of the service whose instances are the members. */
final class MemberService {
    static final int MEMBERS_MAX = 5;
    static final int PORT = 5432;

    /** The ports of etcd and Patroni, which accept only the members' certificates. */
    static final SortedMap<String, Integer> PORTS = new TreeMap<>(Map.of("etcd", 2379, "peer", 2380, "api", 8008));

    private static final SortedMap<String, String> SCRIPTS =
            new TreeMap<>(Stream.of("member.sh", "member.py", "lease.py", "backup.sh", "logins.sh")
                    .collect(Collectors.toMap(name -> name, MemberService::resource)));

    private MemberService() {}

    /** Returns the ID that the database has in the files, which names its secrets and addresses in every environment. */
    static String originalId(Context context) {
        return Environment.of(context.role())
                .flatMap(found -> found.originalId(context.id()))
                .orElse(context.id());
    }

    /** Returns the primary's name, such as {@code db.shop.moorage}. */
    static String hostName(Context context) {
        return String.join(
                        ".",
                        List.of(originalId(context).replace('.', '_').split("/", -1))
                                .reversed()) + ".moorage";
    }

    static String id(Context context) {
        return context.id() + "/member";
    }

    static String volume(Context context) {
        return "postgres." + originalId(context).replace('/', '.');
    }

    /** Returns the command that runs one of the scripts. An image's working directory is not the sandbox. */
    static String[] command(String... scriptAndArguments) {
        var start = Stream.of("sh", "-c", "cd \"$MESOS_SANDBOX\" && exec sh \"$@\"", "sh");
        return Stream.concat(start, Stream.of(scriptAndArguments)).toArray(String[]::new);
    }

    /** Nothing that restarts a member depends on the count. No check or deadline replaces one, because a clone can take hours. */
    static ObjectNode of(Postgres postgres, int count, boolean switchesUser, Context context) {
        var service = JsonText.object()
                .put("command", "cd \"$MESOS_SANDBOX\" && exec sh member.sh run")
                .put("instances", count)
                .put("cpus", postgres.cpus())
                .put("mem", postgres.mem())
                .put("stopTimeout", "1m")
                .put("port", PORT);
        postgres.image().ifPresent(image -> service.set("image", image));
        if (switchesUser) {
            service.put("user", "postgres");
        }
        PORTS.forEach((name, port) -> service.withObjectProperty("ports").put(name, port));
        service.putObject("health")
                .put("command", "grep -q '\"running\": true' \"$MESOS_SANDBOX/report.json\"")
                .put("failures", 0)
                .put("startTimeout", "1d");
        // With 'keep', the service asks about all stops at once, so that the primary can be the last.
        service.putObject("update")
                .put("keep", "0%")
                .put("timeout", "7d")
                .put("failures", 0)
                .put("warmup", "0s")
                .put("healthyFor", "0s");
        var path = postgres.image().isPresent() ? "/moorage-data" : "data";
        service.putObject("volumes")
                .putObject(path)
                .put("name", volume(context))
                .put("size", postgres.size())
                .put("perInstance", true)
                .put("snapshots", "off");
        service.putObject("env")
                .put("VOLUME", path)
                .put("DOMAIN", hostName(context))
                .put("VERSION", postgres.version().orElse(0).toString())
                .put(SigtermScope.VARIABLE, SigtermScope.SESSION);
        var constraints = service.putArray("constraints");
        constraints.addArray().add("hostname").add("UNIQUE");
        postgres.constraints().forEach(rule -> rule.forEach(constraints.addArray()::add));
        var files = service.putObject("files");
        files.putObject("seed")
                .put("secret", "postgres/" + originalId(context) + "/seed")
                .put("generate", true);
        files.putObject("parameters.json")
                .put("text", Settings.parameters(postgres).toString())
                .put("template", false);
        SCRIPTS.forEach((name, text) -> files.putObject(name).put("text", text).put("template", false));
        Backups.configure(postgres, context, service);
        Credentials.configure(service);
        return service;
    }

    private static String resource(String name) {
        try (var in = Objects.requireNonNull(MemberService.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
