/** Queries and tables of resource usage. */
@NullMarked
package io.moorage.cli.usage;

import org.jspecify.annotations.NullMarked;
