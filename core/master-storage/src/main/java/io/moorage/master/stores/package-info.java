/** Loads, finds and guards the cluster's object stores. */
@NullMarked
package io.moorage.master.stores;

import org.jspecify.annotations.NullMarked;
