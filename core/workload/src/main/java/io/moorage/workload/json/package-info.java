/** JSON parsing and printing with size limits. */
@NullMarked
package io.moorage.workload.json;

import org.jspecify.annotations.NullMarked;
