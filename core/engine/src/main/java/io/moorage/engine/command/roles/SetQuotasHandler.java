package io.moorage.engine.command.roles;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.command.Command.SetQuotas;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.Holdings;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Sets quotas of roles, and takes back what is offered against them: what is now too much, and what is now promised to others. */
public final class SetQuotasHandler implements Handler<SetQuotas> {
    @Override
    public Result handle(View view, SetQuotas command, Instant now) {
        var quotas = new LinkedHashMap<Role, Quota>();
        try {
            command.quotas()
                    .forEach((role, given) -> quotas.put(
                            role, complete(given, view.decided().role(role).quota(), command.kept())));
        } catch (IllegalArgumentException limitBelowGuarantee) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, String.valueOf(limitBelowGuarantee.getMessage()));
        }
        var rules = new QuotaRules(view, quotas);
        var wrong = rules.wrong()
                .or(() -> DecidedRoles.tooMany(view, command.quotas().keySet()));
        if (wrong.isPresent()) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, wrong.get());
        }
        var holdings = Holdings.of(view.state());
        var unwise = command.force() ? Optional.<String>empty() : rules.unwise(holdings, command.checksNames());
        if (unwise.isPresent()) {
            return new Result.Refusal(RefusalCode.OPERATOR_OVERCOMMITTED, unwise.get());
        }
        var draft = new Result.Draft();
        quotas.forEach((role, quota) -> set(view, draft, role, quota));
        new QuotaRescinds(view, draft, holdings).rescind(quotas);
        return draft.build();
    }

    private static Quota complete(Quota given, Quota stored, SetQuotas.Kept kept) {
        return switch (kept) {
            case NOTHING -> given;
            case GUARANTEES -> new Quota(stored.guarantees(), given.limits());
            case LIMITS -> new Quota(given.guarantees(), stored.limits());
        };
    }

    private static void set(View view, Result.Draft draft, Role role, Quota quota) {
        var before = view.decided().role(role).quota();
        if (!before.equals(quota)) {
            draft.change(new RoleQuotaSet(role, quota));
            draft.effect(new Note("An operator set the quota of role '%s' to '%s' (previously '%s')."
                    .formatted(role.value(), quota, before)));
        }
    }
}
