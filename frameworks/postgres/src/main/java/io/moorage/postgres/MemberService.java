package io.moorage.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The definition of the service whose instances are the members. */
final class MemberService {
    private MemberService() {}

    /** Returns the ID that the database has in the files, which names its secrets and addresses in every environment. */
    static String originalId(Context context) {
        return Environment.of(context.role()).flatMap(found -> found.originalId(context.id())).orElse(context.id());
    }

    /** Returns the primary's name, such as {@code db.shop.moorage}. */
    static String hostName(Context context) {
        return String.join(".", List.of(originalId(context).replace('.', '_').split("/", -1)).reversed()) + ".moorage";
    }

    static ObjectNode of(Postgres postgres, Context context) {
        var service = JsonText.object().put("instances", postgres.instances()).put("command", "exec sh member.sh run");
        addScript(service, "member.sh");
        Backups.configure(postgres, context, service);
        Credentials.configure(service);
        return service;
    }

    /** Puts one of this package's resources into the sandbox. */
    static void addScript(ObjectNode service, String name) {
        try (var in = Objects.requireNonNull(MemberService.class.getResourceAsStream(name))) {
            var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            service.withObjectProperty("files").putObject(name).put("text", text).put("template", false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
