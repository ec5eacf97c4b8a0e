/** Structured logs of masters and agents. */
@NullMarked
package io.moorage.endpoints.logging;

import org.jspecify.annotations.NullMarked;
