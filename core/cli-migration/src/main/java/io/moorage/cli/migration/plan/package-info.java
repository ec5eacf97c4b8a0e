/** Decides what an import creates, from the responses of both clusters. It does no I/O. */
@NullMarked
package io.moorage.cli.migration.plan;

import org.jspecify.annotations.NullMarked;
