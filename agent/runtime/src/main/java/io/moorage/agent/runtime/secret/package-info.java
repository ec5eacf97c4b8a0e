/** Delivery of secrets to containers, as variables, files and pull credentials. */
@NullMarked
package io.moorage.agent.runtime.secret;

import org.jspecify.annotations.NullMarked;
