/** The area of the cluster's store in which tasks keep files, such as an engine's checkpoints or a database's backups. */
@NullMarked
package io.moorage.master.checkpoints;

import org.jspecify.annotations.NullMarked;
