package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.MANAGE_RULES;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The launch policy, ACLs and credentials. No operation returns a password or its hash. */
public final class RulesApi {

    /** The files of up to 512 KiB each, and JSON's escapes. */
    private static final int BODY_BYTES_MAX = 4 << 20;

    public static final Operation<Empty, Rules> GET_RULES = Operation.get(
                    "/rules", MANAGE_RULES, "Get the launch policy, the ACLs and the names of the principals")
            .needs(LEADER)
            .returns(Rules.class);

    public static final Operation<RuleTexts, RulesChange> APPLY_RULES = Operation.post(
                    "/rules", MANAGE_RULES, "Change the launch policy, ACLs or credentials")
            .accepts(RuleTexts.class, BODY_BYTES_MAX)
            .commits(RulesChange.class);

    public static final Operation<RulesReload, RulesChange> RELOAD_RULES = Operation.post(
                    "/rules/reload", MANAGE_RULES, "Replace the rules with the leader's flag files")
            .accepts(RulesReload.class)
            .commits(RulesChange.class);

    public static final Operation<Ingress, Ingress> ADMIT_INGRESS = Operation.put(
                    "/rules/ingress",
                    MANAGE_RULES,
                    "Add a proxy's address to `proxy_addresses`; a credential for an ingress may too")
            .accepts(Ingress.class)
            .commits(Ingress.class);

    public record Ingress(
            @Field("The IPv4 address from which the proxy connects to instances.")
            String address) {}

    public record Rules(
            @Field("Counts the changes of the rules and the settings.")
            long version,

            List<RuleStatus> files,
            @Field("From the launch policy.") List<ReservedPrefix> idPrefixes) {
        /** Returns the launch policy in force, which is an empty object if the cluster has none. */
        public String launchPolicyText() {
            return files.stream()
                    .filter(file -> file.kind().equals("launchPolicy"))
                    .flatMap(file -> file.text().stream())
                    .findFirst()
                    .orElse("{}");
        }
    }

    public record ReservedPrefix(String path, String role) {}

    public record RuleStatus(
            @Field(oneOf = {"launchPolicy", "acls", "credentials", "oidcGroups"})
            String kind,

            @Field("If false, each master uses its own flag.")
            boolean stored,

            String source,
            Optional<String> author,
            Optional<Instant> writtenAt,
            @Field("Absent for credentials.") Optional<String> text,
            @Field("The number of credentials.") Optional<Integer> principals,

            @Field("The principals that have a password, sorted.")
            Optional<List<String>> principalNames,

            @Field("Set if the leader's flag differs from the rules in force.")
            Optional<String> warning) {}

    public record RuleTexts(
            @Field("Changes the entries that it names, as acls does; false removes one. An absent file stays as it is.")
            Optional<String> launchPolicy,

            Optional<String> acls,
            Optional<String> credentials,
            Optional<String> oidcGroups,

            @Field("Rejects the change unless this is the current version.")
            Optional<Long> ifVersion,

            Optional<Boolean> dryRun)
            implements Confidential {}

    public record RulesReload(Optional<Long> ifVersion, Optional<Boolean> dryRun) {}

    public record RulesChange(
            @Field("The kinds of the files.") List<String> replaced,
            boolean dryRun,

            @Field("The entries that stay in force although the files do not name them.")
            Optional<List<String>> kept) {}

    private RulesApi() {}
}
