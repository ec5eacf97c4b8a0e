/** The area of the cluster's store in which engines keep their checkpoints. */
@NullMarked
package io.moorage.master.checkpoints;

import org.jspecify.annotations.NullMarked;
