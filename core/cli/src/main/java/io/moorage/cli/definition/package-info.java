/** Reads the JSON and YAML definition files of {@code moor run}. */
@NullMarked
package io.moorage.cli.definition;

import org.jspecify.annotations.NullMarked;
