/** Requests to the old cluster and to this one, and saved responses. */
@NullMarked
package io.moorage.cli.migration.source;

import org.jspecify.annotations.NullMarked;
