package io.moorage.workload.operator;

/** A failed call of an operator in another language. Its workload shows the message after "its operator failed with". */
final class OperatorFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OperatorFailedException(String message) {
        super(message);
    }
}
