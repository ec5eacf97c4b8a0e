package io.moorage.framework.model;

import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.RejectedException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A value, or the reason why an operation was rejected. */
public sealed interface Result<T> {
    /** A successful result. */
    record Ok<T>(T value) implements Result<T> {}

    /** A rejection. */
    record Refused<T>(Refusal refusal) implements Result<T> {}

    @SuppressWarnings("AnnotateFormatMethod") // Plugins cannot see the annotation's library.
    static <T> Result<T> refused(Refusal.Kind kind, String format, Object... arguments) {
        return new Refused<>(Refusal.of(kind, format.formatted(arguments)));
    }

    /** Rejects input with {@link Refusal.Kind#MALFORMED}. */
    @SuppressWarnings("AnnotateFormatMethod")
    static <T> Result<T> malformed(String format, Object... arguments) {
        return refused(Refusal.Kind.MALFORMED, format, arguments);
    }

    /** Returns the rejection if there is one, and otherwise computes the value. */
    static <T> Result<T> unless(Optional<Refusal> refusal, Supplier<T> value) {
        return refusal.isPresent() ? new Refused<>(refusal.get()) : new Ok<>(value.get());
    }

    default <U> Result<U> map(Function<T, U> next) {
        return flatMap(value -> new Ok<>(next.apply(value)));
    }

    /** Continues with the value, or passes on the rejection. */
    default <U> Result<U> flatMap(Function<T, Result<U>> next) {
        return switch (this) {
            case Ok<T> ok -> next.apply(ok.value());
            case Refused<T> refused -> new Refused<>(refused.refusal());
        };
    }

    default Optional<T> toOptional() {
        return this instanceof Ok<T> ok ? Optional.of(ok.value()) : Optional.empty();
    }

    /** Returns the value, or empty after passing the rejection to {@code report}. */
    default Optional<T> orElseReport(Consumer<Refusal> report) {
        if (this instanceof Refused<T> refused) {
            report.accept(refused.refusal());
        }
        return toOptional();
    }

    /**
     * Returns the value of input that must be valid, such as a stored definition.
     *
     * @throws IllegalArgumentException if it was rejected
     */
    default T orElseThrow() {
        return orElseThrow(refusal -> new IllegalArgumentException(
                refusal.message() + (refusal.details().isEmpty() ? "" : refusal.details())));
    }

    /** Returns the value, or rejects the request to a workload kind. */
    default T orReject() {
        return orElseThrow(
                refusal -> new RejectedException(Answer.json(refusal.kind().status(), refusal.toJson())));
    }

    default T orElseThrow(Function<Refusal, RuntimeException> exception) {
        return switch (this) {
            case Ok<T> ok -> ok.value();
            case Refused<T> refused -> throw exception.apply(refused.refusal());
        };
    }
}
