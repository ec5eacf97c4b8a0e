package io.moorage.engine.rule;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferConstraints.NotExists;
import io.moorage.api.OfferConstraints.Predicate;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.OfferConstraints.TextNotEquals;
import io.moorage.api.OfferConstraints.TextNotMatches;
import java.util.Optional;

/** Whether the patterns of a framework's offer constraints can be used; what their records refuse themselves never comes here. */
public final class LegalConstraints {
    /** Of a compiled pattern, as Mesos bounds it. */
    static final int PROGRAM_SIZE_MAX = 100;

    private LegalConstraints() {}

    /** A sentence about the first one that cannot be used. */
    public static Optional<String> problem(FrameworkInfo framework) {
        return framework.offerTerms().values().stream()
                .flatMap(terms -> terms.constraints().groups().stream())
                .flatMap(group -> group.constraints().stream())
                .flatMap(constraint -> pattern(constraint.predicate()).stream())
                .flatMap(regex -> problem(framework, regex).stream())
                .findFirst();
    }

    private static Optional<String> problem(FrameworkInfo framework, String regex) {
        try {
            int size = Pattern.compile(regex).programSize();
            return size <= PROGRAM_SIZE_MAX
                    ? Optional.empty()
                    : Optional.of(
                            "Framework '%s' has an offer constraint whose pattern '%s' is too complex (size %d, limit %d). Use a simpler pattern."
                                    .formatted(framework.name(), regex, size, PROGRAM_SIZE_MAX));
        } catch (PatternSyntaxException malformed) {
            return Optional.of("Framework '%s' has an offer constraint with the invalid pattern '%s': %s."
                    .formatted(framework.name(), regex, malformed.getDescription()));
        }
    }

    static Optional<String> pattern(Predicate predicate) {
        return switch (predicate) {
            case TextMatches(var regex) -> Optional.of(regex);
            case TextNotMatches(var regex) -> Optional.of(regex);
            case Exists() -> Optional.empty();
            case NotExists() -> Optional.empty();
            case TextEquals(var value) -> Optional.empty();
            case TextNotEquals(var value) -> Optional.empty();
        };
    }
}
