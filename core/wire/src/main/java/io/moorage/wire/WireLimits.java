package io.moorage.wire;

/**
 * What is read from a stranger at most.
 *
 * @param bytesMax of one message
 * @param depthMax how deep messages lie in each other
 * @param valuesMax how many values of any type, messages among them, one message has in all: two bytes of protobuf can
 *     become a hundred of memory
 */
public record WireLimits(int bytesMax, int depthMax, int valuesMax) {
    /** Some 10,000 tasks in one ACCEPT; the deepest message of the schema that does not contain itself is less than half as deep. */
    public static final WireLimits DEFAULT = new WireLimits(16 << 20, 64, 1_000_000);

    public WireLimits {
        if (bytesMax < 1 || depthMax < 1 || valuesMax < 1) {
            throw new IllegalArgumentException("Limits must be positive; got size %d, depth %d and value count %d."
                    .formatted(bytesMax, depthMax, valuesMax));
        }
    }

    void requireBytes(int length) throws WireException {
        if (length > bytesMax) {
            throw new WireException("A message must be at most %d bytes; got %d. Split it into smaller messages."
                    .formatted(bytesMax, length));
        }
    }

    void requireDepth(int depth) throws WireException {
        if (depth > depthMax) {
            throw new WireException("Messages can be nested at most %d deep.".formatted(depthMax));
        }
    }

    void requireValues(int values) throws WireException {
        if (values > valuesMax) {
            throw new WireException(
                    "A message can contain at most %d values. Split it into smaller messages.".formatted(valuesMax));
        }
    }
}
