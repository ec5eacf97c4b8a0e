package io.moorage.engine.command.rules;

import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import java.util.HashMap;

/** Stores the next version of the cluster's rules. */
public final class RulesHandler {

    private RulesHandler() {}

    public static Result change(View view, Command.ChangeRules command) {
        var stored = view.decided().rules();
        if (command.replaces().filter(version -> version != stored.version()).isPresent()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE,
                    "Cannot change the rules: their version is %d, not %d. Review them and retry."
                            .formatted(stored.version(), command.replaces().orElseThrow()));
        }
        var files = new HashMap<>(stored.files());
        files.putAll(command.files());
        var next = new ClusterRules(
                stored.version() + 1, files, command.launchPolicy().or(stored::launchPolicy));
        return new Result.Draft().change(new DurableChange.RulesChanged(next)).build();
    }
}
