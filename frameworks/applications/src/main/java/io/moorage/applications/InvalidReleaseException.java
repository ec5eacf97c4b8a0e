package io.moorage.applications;

/** The parts of a request cannot form a release. The message is for the user. */
final class InvalidReleaseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidReleaseException(String message) {
        super(message, null, false, false);
    }

    InvalidReleaseException(Part part, String problem) {
        this("'%s' %s".formatted(part.name(), problem));
    }

    String cause() {
        return String.valueOf(getMessage());
    }
}
