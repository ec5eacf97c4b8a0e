/** Copies installed plugin zips between masters. */
@NullMarked
package io.moorage.master.replication;

import org.jspecify.annotations.NullMarked;
