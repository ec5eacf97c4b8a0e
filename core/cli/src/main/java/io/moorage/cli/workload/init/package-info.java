/** {@code moor init}: sample definitions, and definitions derived from a project's files. */
@NullMarked
package io.moorage.cli.workload.init;

import org.jspecify.annotations.NullMarked;
