/** Tests of Mesos' streams. */
@NullMarked
package io.moorage.master.mesos;

import org.jspecify.annotations.NullMarked;
