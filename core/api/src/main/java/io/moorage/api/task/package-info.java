/** Requests and reports that are encoded in the plain fields of a task or its status. */
@NullMarked
package io.moorage.api.task;

import org.jspecify.annotations.NullMarked;
