package io.moorage.batch.model;

import java.util.function.Function;

/** A value, or why there is none. */
public sealed interface Result<T> {
    /** It went well. */
    record Ok<T>(T value) implements Result<T> {}

    /** It did not. */
    record Refused<T>(Refusal refusal) implements Result<T> {}

    /** Continues with the value, or passes on the rejection. */
    default <U> Result<U> flatMap(Function<T, Result<U>> next) {
        return switch (this) {
            case Ok<T> ok -> next.apply(ok.value());
            case Refused<T> refused -> new Refused<>(refused.refusal());
        };
    }

    static <T> Result<T> refused(Refusal.Kind kind, String sentence, Object... arguments) {
        return new Refused<>(Refusal.of(kind, sentence.formatted(arguments)));
    }
}
