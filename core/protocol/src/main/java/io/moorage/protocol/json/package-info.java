/** Converts the records of the native API to and from JSON, and to JSON Schema. */
@NullMarked
package io.moorage.protocol.json;

import org.jspecify.annotations.NullMarked;
