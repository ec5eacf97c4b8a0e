package io.moorage.service.engine.rules;

import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.spec.Origin;

/** The rules for changing a service that is in the format {@code moorage: 1}. */
public final class NativeRules {
    private NativeRules() {}

    /** Returns the stored service with the submitted count, if the submission is otherwise what Marathon's routes show of it. */
    public static Result<AppDefinition> asScaling(AppDefinition stored, AppDefinition submitted) {
        var scaled = stored.withInstances(submitted.instances());
        return AppReader.readAppOrPod(AppWriter.write(scaled))
                        .toOptional()
                        .filter(shown -> AppWriter.write(shown).equals(AppWriter.write(submitted)))
                        .isPresent()
                ? new Result.Ok<>(scaled)
                : new Result.Refused<>(Refusal.of(
                        Refusal.Kind.CONFLICT,
                        Origin.olderSyntaxError(stored.id().value())));
    }

    /** Returns whether an update may add or remove {@code containers}. An instance's volumes belong to one of the two shapes. */
    public static boolean canChangeShape(AppDefinition stored, AppDefinition wanted) {
        return stored.isNative() && wanted.isNative() && !stored.resident();
    }
}
