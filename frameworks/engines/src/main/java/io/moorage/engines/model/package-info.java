/** Cluster definitions and their validation. */
@NullMarked
package io.moorage.engines.model;

import org.jspecify.annotations.NullMarked;
