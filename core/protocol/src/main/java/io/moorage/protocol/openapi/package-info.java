/** Builds the OpenAPI document of the native API. */
@NullMarked
package io.moorage.protocol.openapi;

import org.jspecify.annotations.NullMarked;
