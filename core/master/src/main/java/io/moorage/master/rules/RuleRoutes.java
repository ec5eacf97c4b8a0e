package io.moorage.master.rules;

import io.moorage.api.Blob;
import io.moorage.codec.text.UserText;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.InterimResponses;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.RulesApi;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Shows, applies and reloads the rules. A change takes all of its files or none. */
public final class RuleRoutes implements Feature {
    private final MasterContext master;
    private final FlagFiles flags;
    private final CredentialChanges credentialChanges = new CredentialChanges();

    public RuleRoutes(MasterContext master, FlagFiles flags) {
        this.master = master;
        this.flags = flags;
    }

    @Override
    public void mount(Routes routes) {
        routes.read(RulesApi.GET_RULES, call -> describe());
        routes.handle(RulesApi.APPLY_RULES, call -> {
            var body = call.body();
            var texts = new EnumMap<RuleKind, String>(RuleKind.class);
            body.launchPolicy().ifPresent(text -> texts.put(RuleKind.LAUNCH_POLICY, text));
            body.acls().ifPresent(text -> texts.put(RuleKind.ACLS, text));
            body.credentials().ifPresent(text -> texts.put(RuleKind.CREDENTIALS, text));
            body.oidcGroups().ifPresent(text -> texts.put(RuleKind.OIDC_GROUPS, text));
            if (texts.isEmpty()) {
                throw new IllegalArgumentException(
                        "The request must have 'launchPolicy', 'acls', 'credentials' or 'oidcGroups'.");
            }
            var rules = master.authority().rules().current();
            var kept = new ArrayList<String>();
            boolean merges = texts.keySet().stream().anyMatch(RuleMerge.KINDS::contains);
            change(
                    call,
                    body.ifVersion()
                            .or(() -> Optional.of(rules.stored().version()).filter(any -> merges)),
                    body.dryRun().orElse(false),
                    texts.keySet(),
                    kind -> {
                        var merge = load(kind, texts.getOrDefault(kind, ""), rules);
                        kept.addAll(merge.kept());
                        return merge.content();
                    },
                    kept);
        });
        routes.handle(
                RulesApi.ADMIT_INGRESS,
                call -> admitIngress(call, call.body().address(), () -> call.respond(call.body())));
        routes.handle(RulesApi.RELOAD_RULES, call -> {
            var kinds = Stream.of(RuleKind.values())
                    .filter(kind -> flag(kind).flatMap(RuleContent::file).isPresent())
                    .toList();
            if (kinds.isEmpty()) {
                throw new IllegalArgumentException(
                        "The leader was started without a file for --launch-policy, --acls, --credentials or --oidc-groups. Use 'moor rules apply'.");
            }
            var body = call.body();
            change(
                    call,
                    body.ifVersion(),
                    body.dryRun().orElse(false),
                    kinds,
                    kind -> RuleMerge.keepingProtection(
                            FlagFiles.reread(flag(kind).orElseThrow()),
                            master.authority().rules().current().stored()),
                    List.of());
        });
    }

    /** Lets an ingress reach the published ports of protected services, and then responds. */
    public void admitIngress(Call<?, ?> call, String address, Runnable respond) {
        if (!address.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
            throw new IllegalArgumentException("The address must be one IPv4 address.");
        }
        AuditLog.asked(call.context(), JsonObject.of("address", address));
        master.vertx()
                .executeBlocking(() -> admission(address), false)
                .onSuccess(change -> change.ifPresentOrElse(
                        command -> master.tickets().submitAuthorized(call.context(), command, respond), respond))
                .onFailure(call.context()::fail);
    }

    /** Returns the command that adds the address, if one is needed. Blocks. */
    private Optional<Function<Ticket, Command>> admission(String address) {
        var rules = master.authority().rules().current();
        return LaunchPolicyEdits.admitIngress(
                        describe(RuleKind.LAUNCH_POLICY, rules).text().orElse("{}"), address)
                .map(text -> collect(
                        List.of(load(RuleKind.LAUNCH_POLICY, text, rules).content()), "ingress", false))
                .map(changes -> ticket ->
                        changes.command(ticket, Optional.of(rules.stored().version())));
    }

    private RuleMerge load(RuleKind kind, String text, ActiveRules.Version rules) {
        try {
            if (Blob.utf8(text).length() > RuleChanges.TEXT_BYTES_MAX) {
                throw new IllegalArgumentException(RuleChanges.TOO_LARGE);
            }
            var normalized = UserText.normalize(text);
            return RuleMerge.KINDS.contains(kind)
                    ? RuleMerge.of(kind, describe(kind, rules).text().orElse("{}"), normalized)
                    : new RuleMerge(RuleContent.parseReplacement(kind, normalized, Optional.empty()), List.of());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Cannot load '%s'. %s".formatted(kind.key(), e.getMessage()), e);
        }
    }

    /** @param kept is complete once {@code load} has run */
    private void change(
            Call<?, RulesApi.RulesChange> call,
            Optional<Long> ifVersion,
            boolean dryRun,
            Collection<RuleKind> kinds,
            Function<RuleKind, RuleContent> load,
            List<String> kept) {
        var context = call.context();
        AuditLog.asked(
                context,
                JsonObject.of("files", kinds.stream().map(RuleKind::key).toList(), "dryRun", dryRun));
        var author = call.caller().principal().orElse("anonymous");
        var vertx = master.vertx();
        Supplier<RuleChanges> collect = () -> collect(kinds.stream().map(load).toList(), author, dryRun);
        var started = dryRun || !kinds.contains(RuleKind.CREDENTIALS)
                ? Optional.of(vertx.executeBlocking(collect::get, false))
                : credentialChanges.offer(collect, vertx.getOrCreateContext());
        if (started.isEmpty()) {
            Answers.later(
                    context,
                    "Cannot change the credentials: too many changes are waiting. Nothing was changed; retry.");
            return;
        }
        InterimResponses.sendDuring(started.get(), vertx, context.request(), InterimResponses.INTERVAL);
        started.get()
                .onSuccess(changes -> {
                    var response = new RulesApi.RulesChange(
                            changes.kinds(), dryRun, Optional.of(kept).filter(paths -> !paths.isEmpty()));
                    if (dryRun) {
                        call.respond(response);
                    } else {
                        call.submit(ticket -> changes.command(ticket, ifVersion), response);
                    }
                })
                .onFailure(context::fail);
    }

    private RuleChanges collect(List<RuleContent> contents, String author, boolean dryRun) {
        var changes = new RuleChanges(
                dryRun ? RuleContent::placeholder : master.authority().rules()::encode);
        for (var content : contents) {
            var source = content.file().isPresent() ? RuleChanges.source(content, master) : "applied";
            changes.add(content, source, author, Instant.now());
        }
        return changes;
    }

    private RulesApi.Rules describe() {
        var rules = master.authority().rules().current();
        return new RulesApi.Rules(
                rules.stored().version(),
                Stream.of(RuleKind.values()).map(kind -> describe(kind, rules)).toList(),
                rules.launchPolicy().idPrefixes().stream()
                        .map(prefix -> new RulesApi.ReservedPrefix(
                                prefix.path(), prefix.role().value()))
                        .toList());
    }

    private RulesApi.RuleStatus describe(RuleKind kind, ActiveRules.Version rules) {
        var stored = Optional.ofNullable(rules.stored().files().get(kind.key()));
        var flag = flag(kind);
        var inForce = stored.map(file -> file.content().toUtf8());
        boolean secret = kind == RuleKind.CREDENTIALS;
        return new RulesApi.RuleStatus(
                kind.key(),
                stored.isPresent(),
                stored.map(RuleFile::source)
                        .or(() -> flag.map(content -> RuleChanges.source(content, master)))
                        .orElse("none"),
                stored.map(RuleFile::author),
                stored.map(RuleFile::writtenAt).filter(Instant.EPOCH::isBefore),
                secret ? Optional.empty() : inForce.or(() -> flag.map(RuleContent::text)),
                secret ? Optional.of(rules.credentials().principals().size()) : Optional.empty(),
                secret
                        ? Optional.of(rules.credentials().principals().stream()
                                .sorted()
                                .toList())
                        : Optional.empty(),
                flag.filter(content -> !content.isDefault()).flatMap(content -> warning(content, rules.stored())));
    }

    private Optional<String> warning(RuleContent flag, ClusterRules stored) {
        try {
            var now = FlagFiles.reread(flag);
            return (stored.files().containsKey(flag.kind().key()) ? RuleMerge.matches(now, stored) : now.equals(flag))
                    ? Optional.empty()
                    : Optional.of("%s differs from the rules in force. %s"
                            .formatted(
                                    RuleChanges.source(flag, master),
                                    flag.file().isPresent()
                                            ? "Update the file, or load it with 'moor rules reload'."
                                            : "Update or remove the flag."));
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<RuleContent> flag(RuleKind kind) {
        return flags.atStart().stream()
                .map(FlagFiles.Flag::content)
                .filter(content -> content.kind() == kind)
                .findFirst();
    }
}
