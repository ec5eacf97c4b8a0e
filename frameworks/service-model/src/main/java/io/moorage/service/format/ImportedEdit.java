package io.moorage.service.format;

import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.spec.Origin;

/** Keeps a definition in Marathon's syntax from dropping the fields that it cannot express. */
public final class ImportedEdit {
    private ImportedEdit() {}

    /**
     * Returns the definition to store. Marathon's syntax can only scale a service in the format {@code moorage: 1}, by sending back what
     * its routes show with another count.
     */
    public static Result<AppDefinition> apply(AppDefinition stored, AppDefinition submitted) {
        if (Syntax.of(stored.spec()) == Syntax.IMPORTED || Syntax.of(submitted.spec()) == Syntax.FORMAT) {
            return new Result.Ok<>(submitted);
        }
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
        return Syntax.of(stored.spec()) == Syntax.FORMAT
                && Syntax.of(wanted.spec()) == Syntax.FORMAT
                && !stored.resident();
    }
}
