/** Sends the cluster's problems to the operator's webhook. */
@NullMarked
package io.moorage.master.alerts;

import org.jspecify.annotations.NullMarked;
