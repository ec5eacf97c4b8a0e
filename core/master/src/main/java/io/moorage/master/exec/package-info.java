/** Relays exec sessions between clients and agents. */
@NullMarked
package io.moorage.master.exec;

import org.jspecify.annotations.NullMarked;
