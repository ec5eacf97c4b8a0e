/** The step before each Maven build of {@code ./moor} that deletes outdated classes. */
@NullMarked
package io.moorage.build;

import org.jspecify.annotations.NullMarked;
