/** Creates and reads JSON and YAML definition files. */
@NullMarked
package io.moorage.cli.workload.definition;

import org.jspecify.annotations.NullMarked;
