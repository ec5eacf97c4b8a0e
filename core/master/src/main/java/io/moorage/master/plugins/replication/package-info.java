/** Copies plugin zips between masters. */
@NullMarked
package io.moorage.master.plugins.replication;

import org.jspecify.annotations.NullMarked;
