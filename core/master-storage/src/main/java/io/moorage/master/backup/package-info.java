/** The backup file format, and the report on a restored cluster. */
@NullMarked
package io.moorage.master.backup;

import org.jspecify.annotations.NullMarked;
