/** The error handling of the bundled frameworks' own HTTP APIs. */
@NullMarked
package io.moorage.framework.http;

import org.jspecify.annotations.NullMarked;
