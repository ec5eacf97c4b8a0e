/** Encryption of stored secrets, their keys, and their resolution at launch. */
@NullMarked
package io.moorage.master.secrets;

import org.jspecify.annotations.NullMarked;
