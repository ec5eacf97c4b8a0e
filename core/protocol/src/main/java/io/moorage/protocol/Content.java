package io.moorage.protocol;

/** One form of a request or response body. */
public sealed interface Content {
    /** JSON that is read and written as this record. */
    record OfRecord(Class<? extends Record> type) implements Content {}

    /** JSON that is too large for records or is built from plugins' data. A YAML resource has its schema. */
    record OfSchema(String name) implements Content {}

    /** Anything but JSON. */
    record OfMediaType(String mediaType) implements Content {}

    static Content of(Class<? extends Record> type) {
        return new OfRecord(type);
    }

    static Content schema(String name) {
        return new OfSchema(name);
    }

    static Content media(String mediaType) {
        return new OfMediaType(mediaType);
    }
}
