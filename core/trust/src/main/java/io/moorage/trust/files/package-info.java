/** Access to files whose names a task controls. */
@NullMarked
package io.moorage.trust.files;

import org.jspecify.annotations.NullMarked;
