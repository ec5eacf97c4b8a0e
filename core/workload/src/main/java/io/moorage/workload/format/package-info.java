/** The definition format {@code moorage: 1}: tables of fields, from which readers, descriptions and schemas follow. */
@NullMarked
package io.moorage.workload.format;

import org.jspecify.annotations.NullMarked;
