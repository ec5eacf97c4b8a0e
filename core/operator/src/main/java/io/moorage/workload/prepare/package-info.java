/** The batch jobs that build a task's image and lock its Python packages before its definition is submitted. */
@NullMarked
package io.moorage.workload.prepare;

import org.jspecify.annotations.NullMarked;
