/** Mesos' operator API and its older endpoints. */
@NullMarked
package io.moorage.master.mesos.operator;

import org.jspecify.annotations.NullMarked;
