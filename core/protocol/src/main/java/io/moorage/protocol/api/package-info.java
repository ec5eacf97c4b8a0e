/** The operations of the native API, one class per feature, each with its request and response records. */
@NullMarked
package io.moorage.protocol.api;

import org.jspecify.annotations.NullMarked;
